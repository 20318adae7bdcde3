package org.eeoutbox.relay.engine;

import org.eeoutbox.OutboxException;
import org.jspecify.annotations.NullMarked;

/** Why a parked event is quarantined without a call. It does not block its aggregate, whose later events have already passed it. */
@NullMarked
public final class OvertakenException extends OutboxException {

    private static final long serialVersionUID = 1L;

    public OvertakenException(String consumer, String formerName) {
        super(
                "It was parked under the former name '" + formerName + "' of the consumer '" + consumer
                        + "', which has since received later events of its aggregate. Republish it if it may still take effect,"
                        + " or else discard it.",
                null);
    }
}
