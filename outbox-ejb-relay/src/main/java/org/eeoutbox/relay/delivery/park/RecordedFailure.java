package org.eeoutbox.relay.delivery.park;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Failure;
import org.eeoutbox.relay.delivery.rules.CallVerdict.Kind;
import org.eeoutbox.relay.engine.FailureRecord;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.StackTrace;

/**
 * Carries a permanent failure or a requested wait from an event to its parked copy. This is a stored format: the header
 * {@link ParkedCopy#FAILURE} has {@code permanent} or the milliseconds to wait, a blank, and the error. After a
 * permanent one, further lines have its stack trace without messages. The value {@code none} marks a diverted event, which has not had
 * its direct call, and {@code untried} any other event that was parked without a call.
 *
 * <p>The copy cannot simply be stored as quarantined or waiting. That takes its shard's lock, which the relay holds during
 * calls that need the very threads that would wait for it. So the copy is stored as pending, and its first delivery reports the
 * recorded failure instead of making a call.
 */
public final class RecordedFailure {

    private static final int MAX_ERROR = 500;
    private static final int MAX_TRACE = 4_000;
    private static final String PERMANENT = "permanent";
    private static final String NONE = "none";
    private static final String UNTRIED = "untried";
    private static final Pattern HEADER = Pattern.compile("(?s)(" + PERMANENT + "|[0-9]{1,9}) (.*)");

    /**
     * Matches the class name at the start of an error text. It is not stored, since the exception that later reports
     * the failure adds its own.
     */
    private static final Pattern API_CLASS =
            Pattern.compile("^org\\.eeoutbox\\.(PermanentFailure|RetryAfter)Exception: ");

    /** The first line of a stored trace, which is the only place where the header has the class that was thrown. */
    private static final Pattern CLASS_NAME = Pattern.compile("(?mU)(?:[\\w.$]*[.$])?\\d*(\\w{1,100})$");

    private RecordedFailure() {}

    /**
     * Records a permanent failure or a requested wait in a copy's header. Any other failure leaves the copy unchanged.
     */
    public static OutboxMessage addTo(OutboxMessage copy, Failure failure) {
        if (failure.kind() != Kind.PERMANENT && failure.kind() != Kind.WAIT) {
            return copy;
        }
        String error =
                API_CLASS.matcher(FailureText.withRootCause(failure.cause())).replaceFirst("");
        String header = (failure.kind() == Kind.PERMANENT
                        ? PERMANENT
                        : Long.toString(failure.delay().toMillis()))
                + ' '
                + Log.oneLine(error.substring(0, Math.min(error.length(), MAX_ERROR)));
        if (failure.kind() == Kind.PERMANENT) {
            header += '\n' + StackTrace.withoutMessages(failure.cause(), MAX_TRACE);
        }
        // The text is encoded and decoded again, because truncating it may have split a surrogate pair.
        return copy.toBuilder()
                .header(ParkedCopy.FAILURE, new String(header.getBytes(UTF_8), UTF_8))
                .build();
    }

    /** Marks a copy as parked without a call, because its consumer was diverted. */
    public static OutboxMessage markDiverted(OutboxMessage copy) {
        return mark(copy, NONE);
    }

    /** Marks a copy for a method as parked without a call, so that it can be skipped if that method is removed. */
    public static OutboxMessage markUntried(OutboxMessage copy) {
        return copy.headers().containsKey(ParkedCopy.METHOD) ? mark(copy, UNTRIED) : copy;
    }

    private static OutboxMessage mark(OutboxMessage copy, String value) {
        return copy.toBuilder().header(ParkedCopy.FAILURE, value).build();
    }

    /** Whether a copy is known to have been parked without a call. Up to release 12, only a diverted event was marked. */
    public static boolean isUntried(OutboxMessage copy) {
        return isDiverted(copy) || UNTRIED.equals(copy.headers().get(ParkedCopy.FAILURE));
    }

    public static boolean isDiverted(OutboxMessage copy) {
        return NONE.equals(copy.headers().get(ParkedCopy.FAILURE));
    }

    public static Optional<Failure> of(OutboxMessage copy, String consumer) {
        Matcher header = HEADER.matcher(copy.headers().getOrDefault(ParkedCopy.FAILURE, ""));
        if (!header.matches()) {
            return Optional.empty();
        }
        String where = copy.headers().getOrDefault(ParkedCopy.METHOD, consumer);
        String[] lines = header.group(2).split("\n", 2);
        String error = lines[0];
        if (header.group(1).equals(PERMANENT)) {
            Exception report = new PermanentFailureException(error);
            readPermanent(error, lines.length > 1 ? lines[1] : "").attachTo(report);
            return Optional.of(new Failure(Kind.PERMANENT, where, report));
        }
        Duration delay = Duration.ofMillis(Long.parseLong(header.group(1)));
        return Optional.of(new Failure(Kind.WAIT, where, new RetryAfterException(error, delay), delay));
    }

    /** The error of any class but {@link PermanentFailureException} already begins with its name. The header has no SQL state. */
    private static FailureRecord readPermanent(String error, String trace) {
        Class<?> api = PermanentFailureException.class;
        Matcher thrown = CLASS_NAME.matcher(trace);
        if (thrown.lookingAt() && !thrown.group().equals(api.getName())) {
            return new FailureRecord(thrown.group(1), error, /* sqlState= */ null, trace);
        }
        return new FailureRecord(api.getSimpleName(), api.getName() + ": " + error, /* sqlState= */ null, trace);
    }
}
