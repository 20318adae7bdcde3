package org.eeoutbox.internal.tenant;

import org.eeoutbox.OutboxException;
import org.eeoutbox.spi.Tenants;

/** The application's {@link Tenants#afterBegin} has thrown. That is no fault of the event, which must be kept. */
public final class AfterBeginException extends OutboxException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates one.
     *
     * @param tenant a valid name
     * @param cause what the method has thrown
     */
    public AfterBeginException(String tenant, Throwable cause) {
        super(
                "Tenants.afterBegin for '" + tenant + "' has failed, so the transaction is rolled back. See the cause.",
                cause);
    }
}
