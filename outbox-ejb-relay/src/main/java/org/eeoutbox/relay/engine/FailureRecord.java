package org.eeoutbox.relay.engine;

import java.io.Serializable;
import java.util.Optional;
import org.eeoutbox.internal.report.FailureSummary;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What is stored about a failure, whether it has just been thrown or was read from a parked copy.
 *
 * @param className the simple name of the class that was thrown
 * @param text the failure and its root cause, with their messages unless those are redacted
 * @param sqlState that of the database's error among its causes; null if there is none, or if only the text has it
 * @param trace empty if there is none
 */
@NullMarked
public record FailureRecord(
        String className, String text, @Nullable String sqlState, String trace) implements Serializable {

    /** Leaves room in a stored error for the consumer's method and the SQL state. */
    private static final int MAX_BEFORE_STATE = 1_700;

    /** Holds a record as a suppressed exception. A subclass or a wrapper would change what an application's classifier sees. */
    private static final class Attachment extends Exception {
        private static final long serialVersionUID = 1L;

        private final FailureRecord failure;

        Attachment(FailureRecord failure) {
            super("The failure was recorded when the event was parked.", null, false, false);
            this.failure = failure;
        }
    }

    /** Returns the record that is attached to an exception, or else describes the exception itself. */
    static FailureRecord of(Throwable failure) {
        return attachedTo(failure).orElseGet(() -> describe(failure, StackTrace.of(failure)));
    }

    /** Describes a postponement. Its trace is not stored, and would be expensive to print. */
    static FailureRecord withoutTrace(Throwable failure) {
        return describe(failure, "");
    }

    private static FailureRecord describe(Throwable failure, String trace) {
        return new FailureRecord(
                FailureText.className(RedactedException.original(failure)),
                FailureText.withRootCause(failure),
                FailureSummary.of(failure).sqlState(),
                trace);
    }

    /** Makes an exception report this earlier failure, since classifiers and listeners take only exceptions. */
    public void attachTo(Throwable report) {
        report.addSuppressed(new Attachment(this));
    }

    /** The earlier failure that an exception reports; empty for an exception that was really thrown. */
    public static Optional<FailureRecord> attachedTo(Throwable report) {
        for (Throwable suppressed : report.getSuppressed()) {
            if (suppressed instanceof Attachment attachment) {
                return Optional.of(attachment.failure);
            }
        }
        return Optional.empty();
    }

    /** The text and then the SQL state, which the status reads. Do not reword that. */
    String textWithSqlState() {
        return sqlState == null
                ? text
                : text.substring(0, Math.min(text.length(), MAX_BEFORE_STATE)) + " [SQL state " + sqlState + "]";
    }
}
