package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Marks the one component, field or no-argument method of an event class that holds the time at which to publish the event.
 * Until then, {@link OutboxSchedule} can cancel it.
 *
 * <pre>{@code
 * @Outboxed(aggregate = "order", type = "payment.overdue", channel = "deadlines", ordered = false)
 * public record PaymentOverdue(@AggregateId UUID orderId, @AvailableAt Instant due) {}
 * }</pre>
 *
 * <p>Its type must be {@link java.time.Instant}, {@link java.time.OffsetDateTime}, {@link java.time.ZonedDateTime},
 * {@link java.util.Date}, or a {@link java.time.Duration} that counts from the call of {@code fire}. Any other type fails the
 * deployment. The time is compared with the database's clock, and one in the past means the relay's next poll.
 *
 * <p>A null value makes {@code fire} throw {@link OutboxMessageException}. To schedule only some events of a class, use an
 * {@link java.util.Optional} of one of those types: if it is empty, the event is an ordinary one. So is a generated Avro or Protobuf
 * event whose field is unset. Protobuf's {@code Timestamp} and {@code Duration} count as the JDK's types.
 *
 * <p>A scheduled event has no sequence number, whatever {@link Outboxed#ordered()} says. It therefore does not hold up its
 * aggregate's later events, and its cancellation leaves no gap.
 *
 * <p>The time must lie between the years 1970 and 9999. An Avro field can be a {@code timestamp-millis},
 * {@code timestamp-micros} or {@code timestamp-nanos}.
 */
@NullMarked
@Documented
@Target({ElementType.FIELD, ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface AvailableAt {}
