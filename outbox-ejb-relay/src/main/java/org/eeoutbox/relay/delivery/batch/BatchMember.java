package org.eeoutbox.relay.delivery.batch;

import java.util.function.BooleanSupplier;
import org.eeoutbox.internal.consumer.SharedTransaction;
import org.eeoutbox.relay.delivery.call.Delivery;
import org.eeoutbox.relay.delivery.call.LocalRow;
import org.eeoutbox.relay.delivery.route.Route;

/**
 * An event of a batch.
 *
 * @param revoked whether its partition has gone to another node
 */
record BatchMember(Delivery delivery, Route route, BooleanSupplier revoked) {

    /**
     * Whether this node may still deliver the event. To be checked just before its call.
     *
     * <p>Once a row's claim has ended, the check needs a second connection. Only a batch that began during the claim
     * may wait for it, because the claim has since freed a connection. Otherwise, batches that each hold one connection
     * and wait for another could exhaust the pool.
     *
     * @param first whether this is the batch's first call
     */
    boolean mayBeCalled(SharedTransaction transaction, boolean first) {
        LocalRow row = delivery.row();
        if (revoked.getAsBoolean()) {
            return false;
        }
        return row == null || row.isClaimed() || (!first && transaction.outside(row::isUnchanged));
    }
}
