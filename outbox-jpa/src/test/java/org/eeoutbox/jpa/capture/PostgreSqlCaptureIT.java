package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.dialect.InboxDialect;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an application does in the database, with the rights that it is given for that and no others. */
@Tag("smoke")
class PostgreSqlCaptureIT {

    private static Postgres postgres;
    private static Schema schema;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable();
        DataSource owner = postgres.dataSource();
        new JdbcOutboxStore(owner, new Schema(owner, Schema.Mode.CREATE, TableNames.DEFAULT), 8, true)
                .open(Set.of("orders"));
        schema = new Schema(
                PostgreSqlRoles.as("outbox_application", postgres), Schema.Mode.VALIDATE, TableNames.DEFAULT);
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Test
    void eventsOfEveryKindAreStoredAndCannotBeRead() throws SQLException {
        try (Connection connection =
                PostgreSqlRoles.as("outbox_application", postgres).getConnection()) {
            TransactionSql sql = new TransactionSql.ByConnection(connection);
            EventWriter writer = new EventWriter(sql, schema);
            writer.write(events(message()));
            writer.write(events(message(), message(), message().unordered()));
            writer.write(events(message().unordered().availableAt(Instant.now())));
            assertThatThrownBy(() -> sql.query("SELECT payload FROM outbox_event"))
                    .hasMessageContaining("permission denied");
        }
        try (Connection owner = postgres.dataSource().getConnection()) {
            assertThat(new TransactionSql.ByConnection(owner)
                            .query("SELECT (SELECT COUNT(*) FROM outbox_event), (SELECT COUNT(*) FROM outbox_waiting)"))
                    .containsExactly(new Object[] {4L, 1L});
        }
    }

    @Test
    void anEventIsReceivedOnce() throws SQLException {
        try (Connection connection =
                PostgreSqlRoles.as("outbox_application", postgres).getConnection()) {
            TransactionSql sql = new TransactionSql.ByConnection(connection);
            String id = UUID.randomUUID().toString();
            InboxDialect.SequenceKey key = new InboxDialect.SequenceKey("billing", "/shop", "order", "7");

            assertThat(schema.dialect().receiveAndAdvance(sql, id, key, 1).isNew())
                    .isTrue();
            assertThat(schema.dialect().receiveAndAdvance(sql, id, key, 1).isNew())
                    .isFalse();
        }
    }

    /** Which needs a right that the relay has and the application does not. */
    @Test
    void aChannelThatIsDrainedAndPausedIsDividedAnew() throws SQLException {
        DataSource relay = PostgreSqlRoles.as("outbox_relay", postgres);
        assertThatThrownBy(() -> schema.requireShards(Set.of("orders"), 16, relay))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining("outbox.shards is 16");
        try (Connection connection = postgres.dataSource().getConnection()) {
            TransactionSql owner = new TransactionSql.ByConnection(connection);
            owner.update("INSERT INTO outbox_channel (channel, shards, paused_since) VALUES ('drained', 8, now())");
            schema.requireShards(Set.of("drained"), 16, relay);
            assertThat(owner.query("SELECT shards FROM outbox_channel WHERE channel = 'drained'"))
                    .containsExactly(new Object[] {16});
        }
    }

    private static OutboxMessage.Builder message() {
        return OutboxMessage.about("order", "7").type("order.placed").channel("orders");
    }

    private static List<PendingEvent> events(OutboxMessage.Builder... messages) {
        return Stream.of(messages)
                .map(message -> PendingEvent.of(message.build(), "orders", 8, TraceContext.NONE))
                .toList();
    }
}
