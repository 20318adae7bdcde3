package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.eeoutbox.lab.RabbitMqBroker;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@NullMarked
class QuarkusRabbitIT {

    private static final int AGGREGATES = 20;
    private static final int ROUNDS = 10;

    @AutoClose
    private final RabbitMqBroker rabbit = RabbitMqBroker.startIn(null);

    private int sent;

    private String[] channel(String name) {
        String prefix = "mp.messaging.outgoing." + name;
        return new String[] {
            prefix + ".connector=outbox-rabbitmq",
            prefix + ".uri=" + rabbit.uri(),
            "mp.messaging.incoming." + name + "-loopback.queue.name=" + name
        };
    }

    /** A lock on the consumer's table keeps messages unacked at each fault, whatever the machine's speed. */
    @Test
    void eachEffectHappensOnceAndInOrderAcrossARestartAndAKill() throws IOException, SQLException {
        try (QuarkusService service = new QuarkusService()) {
            Database database = service.database;
            try (QuarkusProcess first = service.start(channel("parcels"))) {
                send(first);
                assertEffects(database);

                duringACall(first, database, rabbit::stop);
                send(first);
                assertThat(database.rows("SELECT id FROM outbox_event UNION SELECT id FROM outbox_waiting"))
                        .isNotEmpty();
                rabbit.start();
                assertEffects(database);

                duringACall(first, database, first::kill);
            }
            try (QuarkusProcess second = service.start(channel("parcels"))) {
                send(second);
                assertEffects(database);
            }
        }
    }

    private void duringACall(QuarkusProcess application, Database database, Runnable fault) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        database.url(), database.server.user(), database.server.password());
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK TABLE effect");
            send(application);
            eventually()
                    .until(() -> !database.rows(
                                    "SELECT pid FROM pg_locks WHERE relation = 'effect'::regclass AND NOT granted")
                            .isEmpty());
            fault.run();
        }
    }

    private void send(QuarkusProcess application) {
        for (int round = 0; round < ROUNDS; round++) {
            assertThat(application
                            .post("parcels", "id=" + upTo(AGGREGATES) + "&number=" + ++sent)
                            .statusCode())
                    .isEqualTo(200);
        }
    }

    private void assertEffects(Database database) {
        eventually()
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(database.rows(
                                "SELECT string_agg(number::text, ',' ORDER BY id) FROM effect GROUP BY aggregate"))
                        .hasSize(AGGREGATES)
                        .containsOnly(upTo(sent)));
    }

    private static String upTo(int last) {
        return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    /** The queue has a single active consumer, so one that outlived the reload would keep the events from its successor. */
    @Test
    void aReloadHandsTheQueueToTheNewCode() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(QuarkusProject.EXAMPLE).add("outbox-rabbitmq");
        project.write("config/application.properties", String.join("\n", channel("orders")));
        try (QuarkusProcess dev = QuarkusProcess.inDevMode(project)) {
            QuarkusExampleIT.assertBilled(dev, "10", "10.00");

            QuarkusExampleIT.reloadWithNegativeInvoices(dev, project);

            QuarkusExampleIT.assertBilled(dev, "20", "-20.00");
            assertThat(dev.logText())
                    .containsSubsequence("OUTBOX-513", "OUTBOX-201", "OUTBOX-513")
                    .doesNotContainPattern("(WARN|ERROR).*OUTBOX-(?!141)");
        }
    }
}
