package dev.quorumvip.agent.model.json;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a record in JSON.
 *
 * @param kind its field {@code type}, if it implements a sealed interface: {@code add-member} for {@code AddMember}
 */
record RecordShape(Optional<String> kind, List<Field> fields, Constructor<?> constructor) {
    static final String KIND = "type";

    private static final ClassValue<RecordShape> SHAPES = new ClassValue<>() {
        @Override
        protected RecordShape computeValue(Class<?> type) {
            return learn(type);
        }
    };

    /** One component. */
    record Field(String name, Type type, Method accessor, boolean leftOutWhenEmpty) {
        @Nullable
        Object of(Record value) {
            try {
                return accessor.invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot call " + accessor, e);
            }
        }
    }

    static RecordShape of(Class<?> type) {
        return SHAPES.get(type);
    }

    /** @throws WrongJsonException if the record refuses these values */
    Object create(Object[] values) throws WrongJsonException {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new WrongJsonException(String.valueOf(e.getTargetException().getMessage()));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + constructor, e);
        }
    }

    static String kindOf(Class<?> type) {
        StringBuilder kind = new StringBuilder();
        type.getSimpleName().chars().forEach(letter -> {
            if (Character.isUpperCase(letter) && !kind.isEmpty()) {
                kind.append('-');
            }
            kind.append((char) Character.toLowerCase(letter));
        });
        return kind.toString();
    }

    private static RecordShape learn(Class<?> type) {
        if (!type.isRecord()) {
            throw new IllegalArgumentException(type.getName() + " has no JSON form");
        }
        List<Field> fields = new ArrayList<>();
        List<Class<?>> parameters = new ArrayList<>();
        for (RecordComponent part : type.getRecordComponents()) {
            part.getAccessor().setAccessible(true);
            // Java does not allow the name "interface".
            String name = part.getName().equals("interfaceName") ? "interface" : part.getName();
            fields.add(new Field(
                    name, part.getGenericType(), part.getAccessor(), part.isAnnotationPresent(LeftOutWhenEmpty.class)));
            parameters.add(part.getType());
        }
        boolean oneOfSeveral = List.of(type.getInterfaces()).stream().anyMatch(Class::isSealed);
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(parameters.toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return new RecordShape(oneOfSeveral ? Optional.of(kindOf(type)) : Optional.empty(), fields, constructor);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every record has this constructor", e);
        }
    }
}
