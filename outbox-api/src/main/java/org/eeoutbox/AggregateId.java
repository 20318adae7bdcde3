package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the one component, field or no-argument method of an {@link Outboxed} class that holds the aggregate's id. The id is the
 * key of the published message and the unit of order.
 *
 * <p>Its type must be {@link java.lang.CharSequence}, {@link java.util.UUID}, an integer type ({@code int},
 * {@code long}, {@code short}, their wrappers, {@link java.math.BigInteger}) or an enum; its text form is stored, and
 * must have 1 to {@value OutboxMessage#MAX_AGGREGATE_ID} characters.
 *
 * <p>A value object, such as {@code record OrderId(UUID value)}, stands for its only field, or for the member of its own that
 * has this annotation, up to five levels deep. Its {@code toString()} is not used. Anything else fails the deployment.
 */
@Documented
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface AggregateId {

    /**
     * Declares that the integer 0 is a real id. Otherwise it counts as an id that the database has not generated yet, and
     * {@code fire} throws {@link OutboxMessageException}.
     *
     * @return {@code false} by default
     */
    boolean allowZero() default false;
}
