package org.eeoutbox.internal.log;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A log message with the id by which operators find it in the documentation. Each module lists its own in an enum. */
public interface LogMessage {

    /**
     * What an enum constant holds.
     *
     * @param logger the logger's name
     * @param id the number after {@code OUTBOX-}
     * @param level the level
     * @param format as for {@link String#format}; a {@link Duration} is rounded
     */
    record Definition(String logger, int id, System.Logger.Level level, String format) {

        private void log(String text, @Nullable Throwable cause) {
            Log.named(logger).log(level, text, cause);
        }
    }

    /**
     * Describes this message.
     *
     * @return always the same
     */
    Definition definition();

    /**
     * Formats this message.
     *
     * @param parts the format's arguments
     * @return the text, which begins with the id
     */
    default String format(@Nullable Object... parts) {
        Object[] texts = Arrays.stream(parts)
                .map(part -> part instanceof Duration ? LogText.of(part) : part)
                .toArray();
        return "OUTBOX-" + definition().id() + " "
                + String.format(Locale.ROOT, definition().format(), texts);
    }

    /**
     * Logs this message.
     *
     * @param parts the format's arguments
     */
    default void log(@Nullable Object... parts) {
        if (Log.named(definition().logger()).isLoggable(definition().level())) {
            definition().log(format(parts), null);
        }
    }

    /**
     * Logs this message with a stack trace.
     *
     * @param cause the exception, if any
     * @param parts the format's arguments
     */
    default void log(@Nullable Throwable cause, @Nullable Object... parts) {
        definition().log(format(parts), cause);
    }

    /**
     * Logs this message at most once a minute for each kind.
     *
     * @param limiter counts the suppressed messages
     * @param kind what makes messages alike
     * @param cause the exception, if any
     * @param parts the format's arguments
     * @return whether it was logged
     */
    default boolean limited(LogLimiter limiter, String kind, @Nullable Throwable cause, @Nullable Object... parts) {
        String suppressed = limiter.admit(definition().id() + kind);
        if (suppressed != null) {
            definition().log(format(parts) + suppressed, cause);
        }
        return suppressed != null;
    }

    /**
     * Logs this message at most once a minute for each kind, with arguments that are costly to find.
     *
     * @param limiter counts the suppressed messages
     * @param kind what makes messages alike
     * @param parts supplies the format's arguments
     * @return whether it was logged
     */
    default boolean limited(LogLimiter limiter, String kind, Supplier<List<Object>> parts) {
        String suppressed = limiter.admit(definition().id() + kind);
        if (suppressed != null) {
            definition().log(format(parts.get().toArray()) + suppressed, null);
        }
        return suppressed != null;
    }
}
