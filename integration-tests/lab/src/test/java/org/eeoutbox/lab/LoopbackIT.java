package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.eeoutbox.lab.brokers.Broker;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.eeoutbox.lab.brokers.BrokerOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The servers of the demo listen on the loopback interface only. */
@SuppressWarnings("try") // A server only has to run.
class LoopbackIT {
    @TempDir
    Path directory;

    @Test
    void payaraMicroWithItsDefaultDatabase() throws IOException {
        War war = War.create(directory.resolve("page.war")).withFile("index.jsp", """
                <% javax.naming.InitialContext.<javax.sql.DataSource>doLookup("jdbc/__default").getConnection().close(); %>
                """);
        try (PayaraMicro server =
                PayaraMicro.builder().quickStart().deploy(war.path(), "/").start()) {
            server.awaitReady(server.uri(), Duration.ofMinutes(5));

            assertThat(Loopback.exposedPorts()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBroker(BrokerKind kind) throws Exception {
        try (Broker broker = kind.start(new BrokerOptions(directory, 1, false, List.of()))) {
            assertThat(Loopback.exposedPorts()).isEmpty();
        }
    }

    @Test
    void mariaDbAndMySql() throws IOException {
        try (MariaDb mariaDb = MariaDb.start();
                MySql mySql = MySql.start()) {
            assertThat(Loopback.exposedPorts()).isEmpty();
        }
    }

    /** It detaches from this JVM, so it is asked instead. */
    @Test
    void postgreSql() throws SQLException {
        try (Postgres postgres = Postgres.start();
                Connection connection = postgres.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW listen_addresses")) {
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isIn("localhost", "127.0.0.1");
        }
    }
}
