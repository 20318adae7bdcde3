package org.eeoutbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.jspecify.annotations.NullMarked;

/**
 * Selects the payload format of an {@link Outboxed} class, in preference to {@code outbox.channel.<name>.format}. A class that
 * Avro or Protobuf has generated gets its format without this annotation.
 */
@NullMarked
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface EventFormat {

    /**
     * Names the format. An unknown name fails the deployment.
     *
     * @return the name of a {@link org.eeoutbox.spi.PayloadFormat}, or {@code default} for the application's serializer
     */
    String value();
}
