package org.apache.ratis.server.impl;

import java.lang.reflect.Field;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes private fields of Ratis. The tests show whether a new release still has them. */
final class RatisFields {
    private static final Logger LOG = LoggerFactory.getLogger(RatisFields.class);

    private RatisFields() {}

    static Object get(Class<?> type, String name, Object owner) {
        try {
            return field(type, name).get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read Ratis' " + name, e);
        }
    }

    static void set(Class<?> type, String name, Object owner, Object value) {
        try {
            field(type, name).set(owner, value);
        } catch (IllegalAccessException e) {
            // A later JDK may forbid changes to final fields (JEP 500). Ratis still works with its own values.
            LOG.atWarn()
                    .addKeyValue("field", name)
                    .log("cannot change a field of Ratis: run Java with --enable-final-field-mutation=ALL-UNNAMED");
        }
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("this release of Ratis has no " + name, e);
        }
    }
}
