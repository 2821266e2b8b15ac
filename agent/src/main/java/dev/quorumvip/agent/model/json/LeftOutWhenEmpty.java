package dev.quorumvip.agent.model.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * An {@link java.util.Optional} component of a stored record that an older release does not know. It is left out while
 * it is empty, so that older agents can read the rest, and empty where it is missing. All other components are always
 * there.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.PARAMETER})
public @interface LeftOutWhenEmpty {}
