package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Declares which events a consumer's own class stands for. Unlike {@link Outboxed}, which serves that purpose too, it
 * does not make the application a publisher.
 *
 * <pre>{@code
 * @ConsumedEvent(type = "order.placed")
 * public record OrderPlaced(UUID orderId, BigDecimal total) {}
 *
 * @Incoming("orders")
 * public void on(OrderPlaced event) { ... }
 * }</pre>
 *
 * <p>For a class that you cannot annotate, such as {@code String}, annotate the consumer's parameter.
 */
@NullMarked
@Documented
@Target({ElementType.TYPE, ElementType.PARAMETER})
@Retention(RetentionPolicy.RUNTIME)
public @interface ConsumedEvent {

    /** The default of {@link #version}. */
    int VERSION_OF_CLASS = Integer.MIN_VALUE;

    /**
     * Selects the events.
     *
     * @return their CloudEvents {@code type}, not blank
     */
    String type();

    /**
     * Names the schema version that the class reads. Older events are {@linkplain org.eeoutbox.spi.Upcaster upcast} to
     * it, and newer ones fail.
     *
     * <p>By default, it is the version that the class declares elsewhere, or else 1. That default applies only to an outbox's JSON
     * events that are read into a class. Text, bytes, JSON trees, Avro, Protobuf and other producers' records arrive in every version.
     *
     * @return a positive number, or 0 to read every version as it is
     */
    int version() default VERSION_OF_CLASS;
}
