package dev.quorumvip.agent.model.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.LongNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Reads what {@link StrictJson} writes. */
record StrictReader(Function<Class<?>, Optional<ValueForm<?>>> formOf) {
    /** The records of a sealed interface, by their field {@code type}. */
    private static final ClassValue<Map<String, Class<?>>> KINDS = new ClassValue<>() {
        @Override
        protected Map<String, Class<?>> computeValue(Class<?> type) {
            Map<String, Class<?>> kinds = new HashMap<>();
            for (Class<?> kind : type.getPermittedSubclasses()) {
                kinds.put(RecordShape.kindOf(kind), kind);
            }
            return kinds;
        }
    };

    Object read(JsonNode json, Type type) throws WrongJsonException {
        if (type instanceof ParameterizedType generic) {
            return container(json, generic.getRawType(), generic.getActualTypeArguments());
        }
        Class<?> plain = (Class<?>) type;
        Optional<ValueForm<?>> form = formOf.apply(plain);
        if (form.isPresent()) {
            return form.get().read(json);
        } else if (plain == String.class) {
            return text(json);
        } else if (plain == long.class || plain == Long.class) {
            return number(json);
        } else if (plain == int.class || plain == Integer.class) {
            require(json.isInt(), "must be a whole number of 32 bits");
            return json.intValue();
        } else if (plain == boolean.class || plain == Boolean.class) {
            require(json.isBoolean(), "must be true or false");
            return json.booleanValue();
        } else if (plain.isEnum()) {
            return constant(text(json), plain);
        }
        require(json.isObject(), "must be an object");
        return fields(json, RecordShape.of(plain.isInterface() ? kind(json, plain) : plain));
    }

    static String text(JsonNode json) throws WrongJsonException {
        require(json.isTextual(), "must be a string");
        return json.textValue();
    }

    static long number(JsonNode json) throws WrongJsonException {
        require(json.isInt() || json.isLong(), "must be a whole number");
        return json.longValue();
    }

    private static Object constant(String name, Class<?> type) throws WrongJsonException {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        throw new WrongJsonException("'" + name + "' is not known");
    }

    private static Class<?> kind(JsonNode json, Class<?> type) throws WrongJsonException {
        String name = json.path(RecordShape.KIND).asText();
        Class<?> kind = KINDS.get(type).get(name);
        if (kind == null) {
            throw new WrongJsonException("'" + name + "' is not known").within(RecordShape.KIND);
        }
        return kind;
    }

    private Object fields(JsonNode json, RecordShape shape) throws WrongJsonException {
        Set<String> unknown = new HashSet<>();
        json.fieldNames().forEachRemaining(unknown::add);
        if (shape.kind().isPresent()) {
            unknown.remove(RecordShape.KIND);
        }
        List<Object> values = new ArrayList<>();
        for (RecordShape.Field field : shape.fields()) {
            if (unknown.remove(field.name())) {
                values.add(readAt(field.name(), json.get(field.name()), field.type()));
            } else if (field.leftOutWhenEmpty()) {
                values.add(Optional.empty());
            } else {
                throw new WrongJsonException("is missing").within(field.name());
            }
        }
        if (!unknown.isEmpty()) {
            throw new WrongJsonException("is not known")
                    .within(unknown.iterator().next());
        }
        return shape.create(values.toArray());
    }

    private Object container(JsonNode json, Type type, Type[] of) throws WrongJsonException {
        if (type == Optional.class) {
            return json.isNull() ? Optional.empty() : Optional.of(read(json, of[0]));
        }
        if (type == Map.class || type == SortedMap.class) {
            require(json.isObject(), "must be an object");
            SortedMap<Object, Object> map = new TreeMap<>();
            for (Map.Entry<String, JsonNode> entry : json.properties()) {
                map.put(key(entry.getKey(), of[0]), readAt(entry.getKey(), entry.getValue(), of[1]));
            }
            return map;
        }
        require(json.isArray(), "must be a list");
        List<Object> list = new ArrayList<>();
        for (JsonNode element : json) {
            list.add(readAt(list.size(), element, of[0]));
        }
        if (type == SortedSet.class) {
            return new TreeSet<>(list);
        }
        return type == Set.class ? Set.copyOf(list) : list;
    }

    /** A key is a string, or of a type that is written as a number. */
    private Object key(String key, Type type) throws WrongJsonException {
        try {
            return type == String.class ? key : readAt(key, LongNode.valueOf(Long.parseLong(key)), type);
        } catch (NumberFormatException e) {
            throw new WrongJsonException("must be a whole number").within(key);
        }
    }

    private Object readAt(Object place, JsonNode json, Type type) throws WrongJsonException {
        try {
            return read(json, type);
        } catch (WrongJsonException e) {
            throw e.within(place);
        }
    }

    private static void require(boolean right, String otherwise) throws WrongJsonException {
        if (!right) {
            throw new WrongJsonException(otherwise);
        }
    }
}
