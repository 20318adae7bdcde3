package org.eeoutbox.jpa.operations;

import org.eeoutbox.internal.tenant.Store;
import org.jspecify.annotations.NullMarked;

/** A store that operators can work on, which all stores of this module are. */
@NullMarked
public interface OperatedStore extends Store {

    /** Always the same. Does not reach the database. */
    OperationsDatabase operations();

    /** The {@link #operations} of a store that the {@code Stores} bean has returned. */
    static OperationsDatabase database(Store store) {
        return ((OperatedStore) store).operations();
    }
}
