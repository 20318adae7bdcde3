package org.eeoutbox.relay.consumer;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.payload.FormatMismatchException;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.MessageTooLargeException;
import org.eeoutbox.internal.payload.NameMismatchException;
import org.eeoutbox.internal.payload.ValueMismatchException;

/** Reports a parser's failure without its cause. Parsers quote the payload, which must reach neither the log nor the error column. */
final class ReadFailures {
    private static final Pattern JSON_LIBRARY = Pattern.compile(
            "(org\\.eclipse\\.(yasson|parsson)|org\\.apache\\.johnzon|com\\.fasterxml|jakarta\\.json)\\..*");
    private static final Pattern OUTBOX =
            Pattern.compile("org\\.eeoutbox\\.(jpa\\.payload|jackson|internal|relay\\.consumer)\\..*");
    private static final Pattern JDK = Pattern.compile("(java|javax|jdk|sun)\\..*");

    private static final String VALUE_ADVICE =
            ". Let that code accept the stored value, or convert the value with an Upcaster bean, or repair the event.";
    private static final String NULL_ADVICE =
            ", because its property was fired as null, and that null replaces the initial value. Let the setter accept null.";

    private ReadFailures() {}

    static <T> T parse(Type type, String advice, Supplier<T> parser) {
        return parse(type, advice, parser, () -> false);
    }

    /** Asks {@code failsOnNull} only after the application's code has thrown: whether a null that was fired is the cause. */
    static <T> T parse(Type type, String advice, Supplier<T> parser, BooleanSupplier failsOnNull) {
        try {
            return parser.get();
        } catch (LostStateException
                | ValueMismatchException
                | NameMismatchException
                | FormatMismatchException
                | MessageTooLargeException e) {
            throw e;
        } catch (RuntimeException | StackOverflowError e) {
            List<Throwable> causes = Causes.of(e).toList();
            Throwable root = causes.get(causes.size() - 1);
            String names = causes.stream()
                    .map(cause -> cause.getClass().getSimpleName())
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new OutboxPayloadException("The payload cannot be read as " + type.getTypeName()
                    + applicationCode(root)
                            .map(code ->
                                    ": " + code + " threw a " + root.getClass().getName()
                                            + (failsOnNull.getAsBoolean() ? NULL_ADVICE : VALUE_ADVICE))
                            .orElse(" (" + names + "). " + advice));
        }
    }

    /** Finds the constructor, setter or adapter that the library had called when the failure was thrown. */
    private static Optional<StackTraceElement> applicationCode(Throwable failure) {
        StackTraceElement called = null;
        for (StackTraceElement frame : failure.getStackTrace()) {
            String name = frame.getClassName();
            if (JSON_LIBRARY.matcher(name).matches() || name.endsWith(".CanonicalRecords")) {
                return Optional.ofNullable(called);
            }
            if (OUTBOX.matcher(name).matches()) {
                break;
            }
            if (!JDK.matcher(name).matches()) {
                called = new StackTraceElement(name, frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
            }
        }
        return Optional.empty();
    }
}
