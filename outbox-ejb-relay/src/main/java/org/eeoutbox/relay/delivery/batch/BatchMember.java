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
     * Whether the event is still this node's to deliver. Ask just before its call.
     *
     * <p>Once a row's claim has ended, the check takes a second connection. Only a batch that began during the claim may wait for
     * one, because the claim has freed one for it. Otherwise batches that all hold one and want another could exhaust the pool.
     *
     * @param first whether no call of the batch has come before
     */
    boolean mayBeCalled(SharedTransaction transaction, boolean first) {
        LocalRow row = delivery.row();
        if (revoked.getAsBoolean()) {
            return false;
        }
        return row == null || row.isClaimed() || (!first && transaction.outside(row::isUnchanged));
    }
}
