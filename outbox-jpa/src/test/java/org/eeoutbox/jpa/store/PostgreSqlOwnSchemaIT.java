package org.eeoutbox.jpa.store;

import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** The same with tables that have their names from the script, in a schema that is not the connection's. */
@Tag("full")
class PostgreSqlOwnSchemaIT extends PostgreSqlOutboxStoreIT {

    @Override
    TableNames names() {
        return new TableNames("Sales", "outbox_");
    }

    /** As the owner: the script of the roles has the default names. */
    @Override
    DataSource ofRelay() {
        return dataSource();
    }

    @Override
    DataSource withoutTheSequence() {
        return visitorOf("Sales");
    }
}
