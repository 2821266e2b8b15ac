package dev.quorumvip.agent.net.rest;

import com.fasterxml.classmate.ResolvedType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.victools.jsonschema.generator.CustomDefinition;
import com.github.victools.jsonschema.generator.CustomDefinition.AttributeInclusion;
import com.github.victools.jsonschema.generator.CustomDefinition.DefinitionType;
import com.github.victools.jsonschema.generator.CustomPropertyDefinition;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.MemberScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaBuilder;
import com.github.victools.jsonschema.generator.SchemaGenerationContext;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigPart;
import com.github.victools.jsonschema.generator.SchemaVersion;
import dev.quorumvip.api.DqliteStatus;
import dev.quorumvip.api.Json;
import dev.quorumvip.api.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Configures the schema generator for the records of the REST API. */
final class ApiSchemas {
    private final ApiJavadoc javadoc;
    private final SchemaBuilder schemas;

    ApiSchemas(ApiJavadoc javadoc) {
        this.javadoc = javadoc;
        SchemaGeneratorConfigBuilder config = new SchemaGeneratorConfigBuilder(
                        SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(
                        Option.DEFINITIONS_FOR_ALL_OBJECTS,
                        Option.PLAIN_DEFINITION_KEYS,
                        Option.EXTRA_OPEN_API_FORMAT_VALUES,
                        Option.FORBIDDEN_ADDITIONAL_PROPERTIES_BY_DEFAULT,
                        Option.INLINE_NULLABLE_SCHEMAS,
                        Option.NONSTATIC_NONVOID_NONGETTER_METHODS,
                        Option.FIELDS_DERIVED_FROM_ARGUMENTFREE_METHODS)
                .without(Option.FLATTENED_ENUMS, Option.FLATTENED_ENUMS_FROM_TOSTRING, Option.SIMPLIFIED_ENUMS);
        config.forTypesInGeneral()
                .withPropertySorter((_, _) -> 0)
                .withDefinitionNamingStrategy(
                        (key, context) -> name(key.getType().getErasedType()))
                .withDescriptionResolver(scope -> javadoc.of(scope.getType().getErasedType()))
                .withCustomDefinitionProvider(ApiSchemas::enumOrMap);
        describe(config.forFields())
                .withRequiredCheck(field -> !isNullable(field) || !omitsNull(field))
                .withNullableCheck(ApiSchemas::allowsNull)
                .withCustomDefinitionProvider(ApiSchemas::mapField)
                .withInstanceAttributeOverride((node, field, context) -> constrain(node, field));
        // Only a derived property, such as VipStatus.confirmed(), is a method.
        describe(config.forMethods())
                .withIgnoreCheck(method -> method.getAnnotation(JsonProperty.class) == null
                        || method.getAnnotation(JsonProperty.class).access() != JsonProperty.Access.READ_ONLY)
                .withRequiredCheck(method -> true);
        schemas = new SchemaGenerator(config.build()).buildMultipleSchemaDefinitions();
    }

    /** The node is empty until {@link #definitions} is called. */
    ObjectNode reference(Class<?> type) {
        return schemas.createSchemaReference(type);
    }

    /** The schemas of all types that were referenced, and of the types in them. */
    ObjectNode definitions() {
        return schemas.collectDefinitions("components/schemas");
    }

    static String name(Class<?> type) {
        return type == DqliteStatus.Member.class ? "DqliteMember" : type.getSimpleName();
    }

    private <M extends MemberScope<?, ?>> SchemaGeneratorConfigPart<M> describe(SchemaGeneratorConfigPart<M> members) {
        return members.withPropertyNameOverrideResolver(member -> {
                    JsonProperty property = member.getAnnotation(JsonProperty.class);
                    return property == null || property.value().isEmpty() ? null : property.value();
                })
                .withDescriptionResolver(member -> member.isFakeContainerItemScope()
                        ? null
                        : javadoc.of(member.getDeclaringType().getErasedType(), member.getDeclaredName()));
    }

    private static boolean isNullable(FieldScope field) {
        return field.getRawMember().getAnnotatedType().isAnnotationPresent(Nullable.class);
    }

    private static boolean omitsNull(FieldScope field) {
        return field.getAnnotation(JsonInclude.class) != null
                || field.getDeclaringType().getErasedType().isAnnotationPresent(JsonInclude.class);
    }

    /** A field with its own {@link JsonInclude} is omitted instead of null. If the whole record has it, both are allowed. */
    private static boolean allowsNull(FieldScope field) {
        Schema schema = field.getRawMember().getAnnotatedType().getAnnotation(Schema.class);
        return !field.isFakeContainerItemScope()
                && isNullable(field)
                && (field.getAnnotation(JsonInclude.class) == null || (schema != null && schema.nullable()));
    }

    private static @Nullable CustomDefinition enumOrMap(ResolvedType type, SchemaGenerationContext context) {
        ObjectNode node = Json.mapper().createObjectNode();
        if (type.isInstanceOf(Map.class)) {
            return new CustomDefinition(node.put("type", "object"), DefinitionType.INLINE, AttributeInclusion.NO);
        }
        if (!type.getErasedType().isEnum()) {
            return null;
        }
        ArrayNode words = node.put("type", "string").putArray("enum");
        for (Object constant : type.getErasedType().getEnumConstants()) {
            // Only clients use this constant.
            if (!constant.toString().equals("UNRECOGNISED")) {
                words.add(Json.tree(constant));
            }
        }
        return new CustomDefinition(node);
    }

    private static @Nullable CustomPropertyDefinition mapField(FieldScope field, SchemaGenerationContext context) {
        if (!field.getType().isInstanceOf(Map.class)) {
            return null;
        }
        ResolvedType valueType = field.getTypeParameterFor(Map.class, 1);
        ObjectNode values = context.createDefinitionReference(valueType);
        constrain(values, lastArgument(annotatedType(field)), valueType.getErasedType());
        return new CustomPropertyDefinition(
                Json.mapper().createObjectNode().put("type", "object").set("additionalProperties", values));
    }

    /** The type of the field, or of its items while the generator looks at those. */
    private static AnnotatedType annotatedType(FieldScope field) {
        AnnotatedType type = field.getRawMember().getAnnotatedType();
        return field.isFakeContainerItemScope() ? lastArgument(type) : type;
    }

    private static AnnotatedType lastArgument(AnnotatedType type) {
        return List.of(((AnnotatedParameterizedType) type).getAnnotatedActualTypeArguments())
                .getLast();
    }

    private static void constrain(ObjectNode node, FieldScope field) {
        constrain(node, annotatedType(field), field.getType().getErasedType());
    }

    private static void constrain(ObjectNode node, AnnotatedType annotated, Class<?> type) {
        Schema schema = annotated.getAnnotation(Schema.class);
        if (schema == null) {
            return;
        }
        String measure = Map.<Class<?>, String>of(String.class, "Length", List.class, "Items", Map.class, "Properties")
                .get(type);
        if (schema.min() >= 0) {
            node.put(measure == null ? "minimum" : "min" + measure, schema.min());
        }
        if (schema.max() >= 0) {
            node.put(measure == null ? "maximum" : "max" + measure, schema.max());
        }
        if (!schema.ref().isEmpty()) {
            node.put("$ref", schema.ref());
        }
        if (!schema.pattern().isEmpty()) {
            node.put("pattern", schema.pattern());
        }
        if (schema.values().length > 0) {
            node.set("enum", Json.tree(schema.values()));
        }
        if (!schema.example().isEmpty()) {
            node.putArray("examples").add(type == String.class ? Json.tree(schema.example()) : json(schema.example()));
        }
    }

    /** Reads JSON with single quotes. */
    static JsonNode json(String text) {
        try {
            return Json.mapper()
                    .reader()
                    .with(JsonReadFeature.ALLOW_SINGLE_QUOTES)
                    .readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
