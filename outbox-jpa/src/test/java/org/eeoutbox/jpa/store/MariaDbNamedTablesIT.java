package org.eeoutbox.jpa.store;

import org.junit.jupiter.api.Tag;

/** The same with names that have to be quoted: a reserved word, upper case, a blank, a dot, another script. */
@Tag("full")
class MariaDbNamedTablesIT extends MariaDbOutboxStoreIT {

    @Override
    TableNames names() {
        return new TableNames("Order", "Select é. ");
    }
}
