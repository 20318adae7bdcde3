package org.eeoutbox.jpa.wiring.stores;

import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.store.Schema;

/** Creates a store's parking. Capture provides it, because parking writes with capture's statements. */
@FunctionalInterface
public interface ParkingFactory {

    /** The data source is the relay's. */
    Parking create(DataSource dataSource, Schema schema, int shards);
}
