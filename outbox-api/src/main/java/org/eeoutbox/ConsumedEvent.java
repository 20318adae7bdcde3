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
     * @return a positive number; by default 0, which reads every version as it is
     */
    int version() default 0;
}
