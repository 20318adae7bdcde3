package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.lab.DatabaseServer;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.tests.multinode.Shop.Placed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Failures, parked events and operations whose texts have characters that the database's encoding lacks. */
class PostgreSqlLatin1IT extends Deployed {

    private static final String TEXT = "Gebühr: 500 € 💶";
    private static final String STORED = "Gebühr: 500 <U+20AC> <U+1F4B6>";

    @Override
    DatabaseServer startServer() {
        return startLatin1();
    }

    static DatabaseServer startLatin1() {
        Postgres server = Postgres.builder().fsync(false).start();
        String url = "jdbc:postgresql://127.0.0.1:" + server.port() + "/template1";
        try (Connection connection = DriverManager.getConnection(url, server.user(), server.password())) {
            Sql sql = Sql.verbatim(connection);
            sql.execute("DROP DATABASE postgres WITH (FORCE)");
            sql.execute("CREATE DATABASE postgres ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
            return server;
        } catch (SQLException e) {
            server.close();
            throw new IllegalStateException(e);
        }
    }

    private static void failOnFirst(RuntimeException failure) {
        Shop.billing = event -> {
            if (event.quantity() == 1) {
                throw failure;
            }
        };
    }

    private List<String> billed() throws SQLException {
        return database.strings("SELECT name FROM effect WHERE name LIKE 'billing%' ORDER BY id");
    }

    private String inQuarantine(String column) throws SQLException {
        String query = "SELECT " + column + " FROM outbox_quarantine";
        eventually(() -> !database.strings(query).isEmpty());
        return database.strings(query).get(0);
    }

    /** Another producer's message. */
    private static Envelope message(String key, int quantity, Map<String, String> headers) {
        Map<String, String> attributes = Map.of(
                "id", UUID.randomUUID().toString(),
                "source", "/other",
                "type", "order.placed",
                "aggregatetype", "order",
                "subject", key);
        byte[] payload = ("{\"order\":\"42\",\"quantity\":" + quantity + "}").getBytes(UTF_8);
        return new Envelope(EventMetadata.of(attributes, headers), payload);
    }

    @ParameterizedTest
    @ValueSource(strings = {"quarantine", "park"})
    void attemptsCountUntilQuarantineAndOtherEventsAreDelivered(String onFailure) throws SQLException {
        failOnFirst(new IllegalStateException(TEXT + " \0"));
        deploy(Source.LOCAL, onFailure);

        commit(new Placed("a", 1), new Placed("b", 2), new Placed("c", 3), new Placed("d", 4));

        assertThat(inQuarantine("error")).endsWith(STORED + " <U+FFFD>");
        assertThat(inQuarantine("stack_trace")).contains(STORED, "\tat ");
        assertThat(inQuarantine("attempts")).isEqualTo("2");
        awaitDrained();
        assertThat(billed()).containsExactlyInAnyOrder("billing 2", "billing 3", "billing 4");
    }

    @Test
    void aPermanentFailureTravelsWithItsCopy() throws SQLException {
        failOnFirst(new PermanentFailureException(TEXT));
        deploy(Source.LOCAL, "park");

        commit(new Placed("a", 1));

        assertThat(inQuarantine("error")).endsWith(STORED);
        assertThat(inQuarantine("channel")).isEqualTo("orders@billing");
        assertThat(Shop.SEEN).hasSize(1);
    }

    @Test
    void soDoesARequestedWait() throws SQLException {
        failOnFirst(new RetryAfterException(TEXT, Duration.ofHours(1)));
        deploy(Source.LOCAL, "park");

        commit(new Placed("a", 1));

        String query = "SELECT error FROM outbox_waiting WHERE error_kind = 'retry-after'";
        eventually(() -> !database.strings(query).isEmpty());
        assertThat(database.strings(query).get(0)).endsWith(STORED);
    }

    @Test
    void aMessagesHeadersAreParkedRepairedAndReprocessedWithoutLoss() throws SQLException {
        failOnFirst(new IllegalStateException("down"));
        Node node = deploy(Source.CONNECTOR, "park");
        Envelope message = message("42", 1, Map.of("note", TEXT));

        CompletableFuture<Void> ack = node.receive(message);
        eventually(ack::isDone);
        UUID copy = UUID.fromString(inQuarantine("id"));
        Shop.billing = event -> {};
        Shop.SEEN.clear();
        operations.repair(copy, Repair.headerChanges(Map.of("price", "5 €")), WHY);
        operations.republish(copy, WHY);
        assertThat(newEffects()).contains("billing 1");
        assertThat(operations.reprocess(copy, "billing", WHY).done()).isTrue();

        assertThat(newEffects()).containsExactly("billing 1");
        assertThat(Shop.SEEN)
                .hasSize(2)
                .allSatisfy(call ->
                        assertThat(call.get(1)).containsEntry("note", TEXT).containsEntry("price", "5 €"));
    }

    @Test
    void aMessageWhoseKeyCannotBeParkedIsRetriedInPlaceAndKeepsItsOrder() throws SQLException {
        failOnFirst(new IllegalStateException("down"));
        Node node = deploy(Source.CONNECTOR, "park");
        try (ConsumerWarnings log = new ConsumerWarnings()) {
            CompletableFuture<Void> failing = node.receive(message("€", 1, Map.of()));
            CompletableFuture<Void> next = node.receive(message("€", 2, Map.of()));

            eventually(() -> Shop.SEEN.size() > 3);
            assertThat(failing).isNotDone();
            assertThat(billed()).isEmpty();
            assertThat(log.lines())
                    .anySatisfy(line -> assertThat(line).contains("OUTBOX-328", "Cannot park", "LATIN1", "UTF8"));

            Shop.billing = event -> {};
            eventually(() -> failing.isDone() && next.isDone());
            assertThat(billed()).containsExactly("billing 1", "billing 2");
        }
    }

    @Test
    void anOperatorsNameAndReasonAreRecorded() throws SQLException {
        Node node = deploy(Source.LOCAL, "park");
        eventually(() ->
                !database.strings("SELECT consumer FROM outbox_subscription").isEmpty());
        OutboxOperations operator = new OperationsDatabase(database.operator, database.schema).as("Łukasz");

        assertThat(operator.pauseConsumer("orders", "billing", Intent.because(TEXT))
                        .done())
                .isTrue();

        eventually(() -> node.isPaused("billing"));
        assertThat(database.strings("SELECT actor || ': ' || reason FROM outbox_audit UNION ALL SELECT paused_by"
                        + " || ': ' || pause_reason FROM outbox_subscription WHERE paused_since IS NOT NULL"))
                .containsExactly("<U+0141>ukasz: " + STORED, "<U+0141>ukasz: " + STORED);
    }

    /** Nothing can be known about such a rule in advance, so the text is left out once it has been refused. */
    @Test
    void aFailureIsStoredWithoutItsTextIfAConstraintRefusesThat() throws SQLException {
        for (String table : List.of("outbox_waiting", "outbox_quarantine")) {
            database.execute("ALTER TABLE " + table + " ADD CHECK (error NOT LIKE '%4111 1111%')");
        }
        failOnFirst(new IllegalStateException("The card 4111 1111 was declined."));
        deploy(Source.LOCAL, "quarantine");

        commit(new Placed("a", 1), new Placed("b", 2), new Placed("c", 3));

        assertThat(inQuarantine("error")).contains("refused", "23514");
        assertThat(inQuarantine("attempts")).isEqualTo("2");
        awaitDrained();
        assertThat(billed()).containsExactlyInAnyOrder("billing 2", "billing 3");
    }
}
