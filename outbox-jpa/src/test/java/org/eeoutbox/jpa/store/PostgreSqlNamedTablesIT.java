package org.eeoutbox.jpa.store;

import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** The same with names that have to be quoted: a reserved word, upper case, a blank, a dot, another script. */
@Tag("full")
class PostgreSqlNamedTablesIT extends PostgreSqlOutboxStoreIT {

    @Override
    TableNames names() {
        return new TableNames("Order", "Select é. ");
    }

    /** As the owner: the script of the roles has the default names. */
    @Override
    DataSource ofRelay() {
        return dataSource();
    }

    @Override
    DataSource withoutTheSequence() {
        return visitorOf("Order");
    }
}
