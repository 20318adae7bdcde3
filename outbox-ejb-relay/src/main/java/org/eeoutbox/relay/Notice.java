package org.eeoutbox.relay;

import java.util.List;
import org.eeoutbox.internal.log.LogMessage;
import org.jspecify.annotations.NullMarked;

/** A log message that is yet to be logged, with its arguments. */
@NullMarked
public record Notice(LogMessage message, List<Object> parts) {

    public static Notice of(LogMessage message, Object... parts) {
        return new Notice(message, List.of(parts));
    }

    public void log() {
        message.log((Throwable) null, parts.toArray());
    }
}
