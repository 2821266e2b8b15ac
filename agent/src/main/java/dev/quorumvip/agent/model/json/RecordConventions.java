package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeResolverBuilder;
import com.fasterxml.jackson.databind.jsontype.impl.StdTypeResolverBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells Jackson the rules of {@link StrictJson}. They apply to every stored record, so that a forgotten annotation cannot
 * change a stored format, and annotations for REST have no effect on it.
 */
final class RecordConventions extends NopAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private final transient List<ValueForm<?>> forms;

    RecordConventions(List<ValueForm<?>> forms) {
        this.forms = forms;
    }

    @Override
    public @Nullable TypeResolverBuilder<?> findTypeResolver(
            MapperConfig<?> config, AnnotatedClass annotated, JavaType base) {
        Class<?> type = annotated.getRawType();
        boolean oneOfSeveral =
                Stream.concat(Stream.of(type), Stream.of(type.getInterfaces())).anyMatch(this::hasKinds);
        return oneOfSeveral
                ? new StdTypeResolverBuilder()
                        .init(JsonTypeInfo.Id.NAME, null)
                        .inclusion(JsonTypeInfo.As.PROPERTY)
                        .typeProperty("type")
                : null;
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
        Class<?> type = annotated.getRawType();
        return hasKinds(type)
                ? Stream.of(type.getPermittedSubclasses()).map(NamedType::new).toList()
                : null;
    }

    @Override
    public String findTypeName(AnnotatedClass annotated) {
        return PropertyNamingStrategies.KebabCaseStrategy.INSTANCE.translate(
                annotated.getRawType().getSimpleName());
    }

    @Override
    public Object findNamingStrategy(AnnotatedClass annotated) {
        return new ComponentNames();
    }

    @Override
    public Boolean hasRequiredMarker(AnnotatedMember member) {
        return !isLeftOutWhenEmpty(member);
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
        return annotated instanceof AnnotatedMember member && isLeftOutWhenEmpty(member)
                ? JsonInclude.Value.empty().withValueInclusion(JsonInclude.Include.NON_ABSENT)
                : JsonInclude.Value.empty();
    }

    private static boolean isLeftOutWhenEmpty(AnnotatedMember member) {
        return member.hasAnnotation(LeftOutWhenEmpty.class);
    }

    private boolean hasKinds(Class<?> type) {
        return type.isInterface() && type.isSealed() && forms.stream().noneMatch(form -> form.type() == type);
    }

    /** Java does not allow a component named {@code interface}. */
    private static final class ComponentNames extends PropertyNamingStrategies.NamingBase {
        private static final long serialVersionUID = 1L;

        @Override
        public String translate(String name) {
            return name.equals("interfaceName") ? "interface" : name;
        }
    }
}
