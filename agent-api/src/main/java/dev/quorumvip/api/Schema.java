package dev.quorumvip.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * What the OpenAPI document says about a value, besides its type and its Javadoc. The annotation validates nothing. It is a
 * type annotation, so Jackson never loads it.
 */
@Target(ElementType.TYPE_USE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Schema {
    /** 2^53 - 1, so that an ID survives a reader that stores numbers as doubles. */
    long MAX_ID = (1L << 53) - 1;

    String EVENT_ID = "^(0|[1-9][0-9]*)-(0|[1-9][0-9]*)$";

    String VIP_NAME = "#/components/schemas/VipName";

    /** The smallest number, or the smallest size of a string, list or map. Negative for no limit. */
    long min() default -1;

    /** The largest number or size. Negative for no limit. */
    long max() default -1;

    String pattern() default "";

    /** The only strings that are allowed. */
    String[] values() default {};

    /** A string, or JSON with single quotes for other types. */
    String example() default "";

    /** A reference to a schema that the value must also match. */
    String ref() default "";

    /** Whether null is allowed, although the agent omits the field instead of writing null. */
    boolean nullable() default false;
}
