package org.eeoutbox.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.DatabaseServer.execute;
import static org.eeoutbox.jpa.DatabaseServer.strings;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The other tests prove nothing about production if their set-up allows more than it does. */
class ProductionSetUpIT {

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void usersHaveOnlyTheirPrivilegesAndAReadTimeout(String product) throws SQLException {
        try (DatabaseServer server = product.equals("mariadb") ? MariaDbServer.start() : PostgreSqlServer.start()) {
            server.install();
            DataSource application = server.as("outbox_application");
            DataSource both = server.as("outbox_application", "outbox_relay");

            assertThatThrownBy(() -> strings(application, "SELECT payload FROM outbox_event"))
                    .hasMessageContaining("denied");
            assertThat(strings(both, "SELECT payload FROM outbox_event")).isEmpty();
            String administer = product.equals("mariadb") ? "SET GLOBAL read_only = 0" : "CHECKPOINT";
            assertThatThrownBy(() -> execute(server.owner(), administer)).hasMessageContaining("denied");
            for (DataSource source : List.of(server.owner(), both)) {
                try (Connection connection = source.getConnection()) {
                    assertThat(connection.getNetworkTimeout()).isEqualTo(DatabaseServer.READ_TIMEOUT.toMillis());
                }
            }
        }
    }
}
