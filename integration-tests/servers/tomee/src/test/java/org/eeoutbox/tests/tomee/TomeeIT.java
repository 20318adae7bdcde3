package org.eeoutbox.tests.tomee;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.War;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The quickstart on TomEE with EclipseLink. Its CDI, OpenWebBeans, fires no Startup event. */
class TomeeIT {

    @AutoClose
    private static Postgres database;

    @AutoClose
    private static EmbeddedTomee server;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException, SQLException {
        database = Postgres.start();
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE refund_step (refund text, step text)");
        }
        War war = EmbeddedTomee.quickstart(directory, database, EmbeddedTomee.fromManual("<provider>"));
        server = EmbeddedTomee.start(war.withClass(Refunds.class), database);
        server.awaitDeployment();
    }

    @Test
    void anOrderIsBilledOnce() throws Exception {
        assertThat(server.post("orders", "total=19.99")).isEqualTo(204);

        awaitDeliveries();
        assertThat(column("SELECT total FROM invoice")).containsExactly("19.99");
        assertThat(column("SELECT count(*) FROM outbox_inbox WHERE consumer = 'billing'"))
                .containsExactly("1");
        // The checks of the start have run before the consumer. OUTBOX-101 is the other tests' rejected event.
        assertThat(server.logText().lines())
                .filteredOn(line -> line.matches("(WARNING|SEVERE): OUTBOX-(?!101).*"))
                .singleElement()
                .asString()
                .contains("OUTBOX-209");
    }

    @Test
    void theEventOfAnObserverBeforeCompletionCommitsAndIsDelivered() throws Exception {
        assertThat(server.post("refunds/observed/accepted?customer=ada", "")).isEqualTo(204);

        awaitDeliveries();
        assertThat(steps("accepted")).containsExactlyInAnyOrder("requested", "paid");
    }

    @Test
    void aRejectedEventOfAnObserverBeforeCompletionRollsBack() throws Exception {
        int status = server.post("refunds/observed/rejected", "");

        assertThat(steps("rejected")).isEmpty();
        assertThat(status).isEqualTo(500);
        assertThat(server.logText())
                .contains("OutboxMessageException: The aggregate id of an event of type refund.granted is null");
    }

    @Test
    void anExceptionThatTheCallerCatchesFailsTheCommit() throws Exception {
        assertThat(server.post("refunds/direct/caught", "")).isEqualTo(500);
        assertThat(server.post("refunds/direct/vetoed?customer=ada", "")).isEqualTo(500);

        assertThat(steps("caught")).isEmpty();
        assertThat(steps("vetoed")).isEmpty();
        assertThat(server.logText()).contains("Vetoed by the review");
    }

    private static void awaitDeliveries() {
        await().atMost(EmbeddedTomee.TIMEOUT)
                .until(() -> column("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting")
                        .isEmpty());
    }

    private static List<String> steps(String refund) throws SQLException {
        return column("SELECT step FROM refund_step WHERE refund = '" + refund + "'");
    }

    private static List<String> column(String query) throws SQLException {
        try (Connection connection = database.dataSource().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
