package org.eeoutbox.jpa.wiring;

import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.store.Schema;
import org.jspecify.annotations.NullMarked;

/** Creates a store's parking. Capture provides it, because parking writes with capture's statements. */
@NullMarked
@FunctionalInterface
public interface ParkingFactory {

    /** The data source is the relay's. */
    Parking create(DataSource dataSource, Schema schema, int shards);
}
