package org.eeoutbox.relay.consumer;

import java.util.List;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.consumer.CallOutcome;
import org.eeoutbox.relay.engine.RedactedException;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadProtector;

/** Decides which failures may quote a decrypted payload. */
record Redaction(List<PayloadProtector> protectors) {

    /** Returns the failure, with its exception messages removed if they may quote a decrypted payload. */
    Throwable of(EventMetadata event, Throwable failure) {
        return appliesTo(event, failure) ? RedactedException.of(failure) : failure;
    }

    private boolean appliesTo(EventMetadata event, Throwable failure) {
        String contentType = event.attribute("datacontenttype").orElse("");
        return protectors.stream().anyMatch(each -> each.contentType().equalsIgnoreCase(contentType))
                && !isOwnDiagnosis(failure);
    }

    /**
     * Whether the outbox itself threw a failure that quotes no payload, as for a missing key, upcaster or earlier
     * event. The stack trace decides, since applications can throw the API's exceptions too.
     */
    private static boolean isOwnDiagnosis(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        if (!(failure instanceof OutboxException) || trace.length == 0 || failure.getSuppressed().length > 0) {
            return false;
        }
        String thrower = trace[0].getClassName();
        return thrower.equals(AesGcmProtector.class.getName())
                || (failure.getCause() == null
                        && (thrower.startsWith("org.eeoutbox.relay.consumer.")
                                || thrower.startsWith("org.eeoutbox.relay.delivery.")
                                || thrower.startsWith("org.eeoutbox.jpa.inbox.")
                                || thrower.equals(CallOutcome.class.getName())
                                || failure.getClass().getName().startsWith("org.eeoutbox.internal.")));
    }
}
