package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks content of an event that nobody may read in the outbox's tables or at the broker: a class, or a component, field
 * or getter, also of a class that the event has a part of. The whole payload of such an event goes through the
 * application's {@link org.eeoutbox.spi.PayloadProtector}; without one the application is not deployed. Content that
 * the declared types do not show, such as an implementation of an interface, is found when the event is fired: it is then
 * protected too, or refused with an {@link OutboxPayloadException} if there is no protector.
 *
 * <p>The aggregate's id is no part of the payload and stays readable.
 */
@Documented
@Target({ElementType.TYPE, ElementType.FIELD, ElementType.METHOD, ElementType.RECORD_COMPONENT})
@Retention(RetentionPolicy.RUNTIME)
public @interface Sensitive {}
