package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Publishes a component, field or no-argument method of an event as a message header too.
 *
 * <pre>{@code
 * public record OrderPlaced(@AggregateId UUID orderId, @EventHeader String region) {}
 * }</pre>
 *
 * <p>The type may be any that an {@link AggregateId} may have, any other primitive or its wrapper, {@code BigDecimal},
 * {@code URI}, {@code Currency}, {@code Locale} or a type of {@code java.time}. A null value adds no header. Headers are
 * never encrypted, so {@link Sensitive} content is refused, as is an invalid name: at deployment, or for a subtype of
 * the event class when it is fired.
 *
 * @see org.eeoutbox.spi.HeaderProvider
 */
@Documented
@NullMarked
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface EventHeader {

    /**
     * Names the header, by the rules of {@link OutboxMessage.Builder#header}. The prefix {@code outbox_} is reserved.
     *
     * @return the name; by default the property's, in lower case for an extension
     */
    String value() default "";

    /**
     * Publishes the header as a CloudEvents extension attribute too.
     *
     * @return whether it is added by {@link OutboxMessage.Builder#extension}
     */
    boolean extension() default false;
}
