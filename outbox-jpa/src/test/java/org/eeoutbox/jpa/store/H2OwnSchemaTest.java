package org.eeoutbox.jpa.store;

import org.junit.jupiter.api.Tag;

/** The same with tables that have their names from the script, in a schema that is not the connection's. */
@Tag("full")
class H2OwnSchemaTest extends H2OutboxStoreTest {

    @Override
    TableNames names() {
        return new TableNames("Sales", "outbox_");
    }
}
