package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.DatabaseProduct;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.MariaDb;
import org.eeoutbox.lab.MySql;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AccountsIT {

    @ParameterizedTest
    @EnumSource(DatabaseProduct.class)
    void aNodeHasOnlyItsRolesAlsoAfterACrash(DatabaseProduct product) throws SQLException {
        try (DatabaseServer server = start(product)) {
            Accounts accounts = new Accounts(server);
            accounts.createOwner();
            new Schema(accounts.of(Accounts.OWNER), Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
            new Tables(accounts.of(Accounts.OWNER)).create();
            accounts.createUsers();

            server.crash();

            try (Connection connection = accounts.of(Accounts.NODE).getConnection()) {
                Sql node = Sql.verbatim(connection);
                assertThat(node.update("INSERT INTO account VALUES ('a', 0)")).isOne();
                assertThat(node.update("DELETE FROM outbox_event")).isZero();
                assertThatThrownBy(() -> node.update("DELETE FROM outbox_quarantine"))
                        .hasMessageContaining("denied");
            }
        }
    }

    private static DatabaseServer start(DatabaseProduct product) {
        return switch (product) {
            case POSTGRESQL -> Postgres.start();
            case MARIADB -> MariaDb.start();
            case MYSQL -> MySql.start();
        };
    }
}
