package org.eeoutbox.relay.delivery.schedule;

import org.eeoutbox.OutboxException;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerSettings;

/** A consumer's call was interrupted because it ran too long, or because its event was taken from it. */
public final class CallTimeoutException extends OutboxException {

    private static final long serialVersionUID = 1L;

    CallTimeoutException(String message) {
        super(message, null);
    }

    /** The failure of a call that is still running after its timeout, and of each retry until it returns. */
    public static CallTimeoutException stillRunning(Call call, ConsumerSettings settings) {
        return new CallTimeoutException("The call of " + call.method() + " has exceeded '" + settings.timeoutKey()
                + "', and has ignored the interrupt. Give its client a read timeout.");
    }
}
