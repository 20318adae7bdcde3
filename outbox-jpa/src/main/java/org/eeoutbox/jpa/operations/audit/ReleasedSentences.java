package org.eeoutbox.jpa.operations.audit;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.jpa.operations.audit.AuditRecord.Discarded;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.EventInfo;

/**
 * The English in stored rows that is also a data format. Rows from release 5 and earlier have no columns for these
 * facts, so their sentences are parsed here. Do not reword them.
 */
public final class ReleasedSentences {

    private static final String REJECTED = "Nothing was done. ";
    private static final String BEFORE_PREDECESSOR = "arrived before its predecessor, sequence ";
    private static final String QUOTE = " discarded it at ";

    /** The SQL condition that an audit entry's detail does not record a rejection. */
    static final String IS_DONE = "detail NOT LIKE '" + REJECTED + "%'";

    private static final Pattern DISCARD = Pattern.compile(
            "(?s)Event \\S+ of type (.+?)(?: with sequence (\\d{1,18}))? is deleted and will not be sent.*");

    private static final Pattern METHOD =
            Pattern.compile("(?:[\\w$]+\\.)*(?:\\w+\\$)*(\\p{Lu}\\w*)\\.\\p{Ll}[\\w$]*(?=: )");

    private static final Pattern GAP =
            Pattern.compile("(?s)OutboxOrderException: .*? " + BEFORE_PREDECESSOR + "(\\d{1,19})");

    private static final Pattern EXCEPTION =
            Pattern.compile("(?:^|: )[a-z][\\w.$]{0,300}[.$](\\p{Lu}\\w*(?:Exception|Error))\\b(?![.$]\\w)");
    private static final Pattern UNKNOWN_CLASS = Pattern.compile("' \\(([\\p{L}\\w.$]{1,200})\\)\\.$");
    private static final Pattern SQL_STATE = Pattern.compile("SQL state ([0-9A-Z]{5})[],]");

    /** A consumer's method as an error names it, and the simple name of its class. */
    public record FailedMethod(String name, String className) {}

    private ReleasedSentences() {}

    static String detail(boolean done, String explanation) {
        return done ? explanation : REJECTED + explanation;
    }

    static boolean isDone(AuditEntry entry) {
        return !entry.detail().orElse("").startsWith(REJECTED);
    }

    /** The beginning of a discard's detail. The id is only for people, and must have no white space. */
    public static String discard(UUID id, EventInfo event) {
        OptionalLong sequence = Audit.ownSequence(event);
        return "Event " + id + " of type " + event.type()
                + (sequence.isPresent() ? " with sequence " + sequence.getAsLong() : "")
                + " is deleted and will not be sent";
    }

    static Optional<Discarded> discarded(AuditEntry entry) {
        Matcher match = DISCARD.matcher(entry.detail().orElse(""));
        if (!entry.action().equals("discard") || !match.matches()) {
            return Optional.empty();
        }
        return Optional.of(new Discarded(
                match.group(1), Optional.ofNullable(match.group(2)).map(Long::valueOf)));
    }

    /** The end of a rejection that quotes an earlier discard's reason. */
    static String quote(AuditEntry discard) {
        return ": " + discard.actor() + QUOTE + discard.at() + " (" + discard.reason() + ")";
    }

    /** Where a detail begins to quote a reason, which an erasure must redact; its length if it quotes none. */
    public static int startOfQuote(String detail) {
        int at = detail.indexOf(QUOTE);
        return at < 0 ? detail.length() : Math.max(at, detail.indexOf('(', at));
    }

    /** The method with which the error of a local consumer begins. */
    public static Optional<FailedMethod> failedMethod(String error) {
        Matcher method = METHOD.matcher(error);
        return method.lookingAt() ? Optional.of(new FailedMethod(method.group(), method.group(1))) : Optional.empty();
    }

    /** What the inbox says of an event that follows a gap. {@link #missingSequence} reads it. */
    public static String gap(long missingSequence) {
        return BEFORE_PREDECESSOR + missingSequence;
    }

    /** The sequence that an event waits for, if its error says that the inbox has rejected it for a gap. */
    public static Optional<String> missingSequence(String error) {
        Matcher gap = GAP.matcher(error);
        return gap.find() ? Optional.of(gap.group(1)) : Optional.empty();
    }

    /** The class with which the error of the kind {@code unknown-type} ends, if the event is of a subclass. */
    public static Optional<String> unknownClass(String error) {
        Matcher name = UNKNOWN_CLASS.matcher(error);
        return name.find() ? Optional.of(name.group(1)) : Optional.empty();
    }

    /** Whether an error begins with a consumer's name, as it does if no method was called. */
    public static boolean names(String error, String consumer) {
        return error.startsWith(consumer + ": ");
    }

    /** The simple names of the exceptions that an error prints, from the outermost. */
    public static List<String> exceptions(String error) {
        return EXCEPTION.matcher(error).results().map(match -> match.group(1)).toList();
    }

    /** The SQL state in a consumer's error. Releases before 10 store it only for an encrypted event. */
    public static Optional<String> sqlState(String error) {
        Matcher state = SQL_STATE.matcher(error);
        return state.find() ? Optional.of(state.group(1)) : Optional.empty();
    }
}
