package org.eeoutbox.relay;

import java.util.List;
import org.eeoutbox.internal.log.LogMessage;
import org.jspecify.annotations.NullMarked;

/** A log message that is yet to be logged, with its arguments. */
@NullMarked
public record PendingLogMessage(LogMessage message, List<Object> parts) {

    public static PendingLogMessage of(LogMessage message, Object... parts) {
        return new PendingLogMessage(message, List.of(parts));
    }

    public void log() {
        message.log((Throwable) null, parts.toArray());
    }
}
