package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.OutboxStore.Claim;
import org.eeoutbox.spi.OutboxStore.Claimed;
import org.eeoutbox.spi.OutboxStore.Limits;
import org.eeoutbox.spi.OutboxStore.Outcome;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What capture writes must reach the relay on every database, also when tenants switch the connection's schema. */
abstract class WriterContract {

    private static final Set<String> CHANNELS = Set.of("orders");
    private static final Logger LOG = Logger.getLogger("org.eeoutbox.store");

    private final List<String> warnings = new CopyOnWriteArrayList<>();

    abstract DataSource owner();

    /** With no more privileges than an application needs. */
    abstract DataSource application();

    /** Switches a connection to the schema {@code acme}. */
    abstract void enterTenant(Connection connection) throws SQLException;

    String dropTenant() {
        return "DROP SCHEMA IF EXISTS \"acme\" CASCADE";
    }

    @BeforeEach
    void prepare() throws SQLException {
        relay(new Schema(owner(), Schema.Mode.CREATE, TableNames.DEFAULT));
        for (String table : List.of("outbox_event", "outbox_waiting", "outbox_aggregate")) {
            execute("DELETE FROM " + table);
        }
        LOG.setFilter(entry -> warnings.add(entry.getMessage()));
    }

    @AfterEach
    void cleanUp() throws SQLException {
        LOG.setFilter(null);
        execute(dropTenant());
    }

    @Test
    void eventsOfEveryKindArriveAsTheyWereFired() throws SQLException {
        byte[] payload = {0, -1, '\'', '\\', -128};
        Instant at = Instant.parse("2026-10-25T01:30:00.123456Z");
        PendingEvent single = new PendingEvent(
                UUID.randomUUID(),
                message("é🎉").payload(payload).build(),
                at,
                new ShardId("orders", 0),
                Map.of("a", "\"漢\\"));
        Schema schema = deployed(application());

        try (Connection connection = application().getConnection()) {
            new EventWriter(new TransactionSql.ByConnection(connection), schema).write(List.of(single));
            write(connection, schema, message("a"), message("A"), message("a "), message("a"), message("é🎉"));
            write(
                    connection,
                    schema,
                    message("due").unordered().availableAt(Instant.now().minusSeconds(600)),
                    message("later").unordered().availableAt(Instant.now().plusSeconds(600)));
        }

        List<OutboxEvent> events = publish(relay(schema));
        assertThat(labels(events)).containsExactly("due:0", "é🎉:1", "a:1", "A:1", "a :1", "a:2", "é🎉:2");
        assertThat(events).extracting(OutboxEvent::position).doesNotHaveDuplicates();
        OutboxEvent read = events.get(1);
        assertThat(read.id()).isEqualTo(single.id());
        assertThat(read.occurredAt()).isEqualTo(at);
        assertThat(read.message().headers()).isEqualTo(single.headers());
        assertThat(read.message().payload()).contains(payload);
        assertThat(warnings).isEmpty();
    }

    @Test
    void anEventFiredInATenantWithTablesOfItsOwnIsPublished() throws SQLException {
        tenant().dialect();
        Schema schema = deployed(owner());

        fireInTenant(schema);

        assertThat(labels(publish(relay(schema)))).containsExactly("a:1");
        assertThat(warnings).singleElement().asString().contains("OUTBOX-131", "acme");
    }

    @Test
    void soIsOneInATenantThatIsCreatedAfterTheStart() throws SQLException {
        Schema schema = deployed(owner());
        tenant().dialect();

        fireInTenant(schema);

        assertThat(labels(publish(relay(schema)))).containsExactly("a:1");
    }

    @Test
    void theRelayFindsItsTablesOnAConnectionThatATenantLeftBehind() throws SQLException {
        Schema schema = deployed(owner());
        tenant().dialect();
        DataSource switched = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (pool, method, none) -> {
                    Connection connection = owner().getConnection();
                    enterTenant(connection);
                    return connection;
                });
        fireInTenant(schema);

        assertThat(labels(publish(new JdbcOutboxStore(switched, schema, 1, true))))
                .containsExactly("a:1");
    }

    @Test
    void aTenantWithARelayOfItsOwnKeepsItsEvents() throws SQLException {
        OutboxStore own = relay(tenant());

        fireInTenant(deployed(owner()));

        assertThat(labels(publish(own))).containsExactly("a:1");
        assertThat(warnings).singleElement().asString().contains("OUTBOX-132", "acme", TableNames.SCHEMA_KEY);
    }

    @Test
    void aConfiguredSchemaAlwaysWins() throws SQLException {
        Schema schema = tenant();
        schema.requireShards(CHANNELS, 1, owner());

        try (Connection connection = owner().getConnection()) {
            write(connection, schema, message("a"));
        }

        assertThat(labels(publish(relay(schema)))).containsExactly("a:1");
        assertThat(warnings).isEmpty();
    }

    @Test
    void tenantsThatTheApplicationMayNotReadDoNotFailTheStart() throws SQLException {
        relay(tenant());
        Schema schema = deployed(application());

        try (Connection connection = application().getConnection()) {
            write(connection, schema, message("a"));
        }

        assertThat(labels(publish(relay(schema)))).containsExactly("a:1");
    }

    private Schema tenant() {
        return new Schema(owner(), Schema.Mode.CREATE, new TableNames("acme", "outbox_"));
    }

    private void fireInTenant(Schema schema) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            enterTenant(connection);
            write(connection, schema, message("a"));
        }
    }

    Schema deployed(DataSource source) {
        Schema schema = new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT);
        schema.requireShards(CHANNELS, 1, owner());
        return schema;
    }

    OutboxStore relay(Schema schema) {
        OutboxStore store = new JdbcOutboxStore(owner(), schema, 1, true);
        store.open(CHANNELS);
        return store;
    }

    static List<OutboxEvent> publish(OutboxStore store) {
        assertThat(store.pending(CHANNELS)).isNotEmpty();
        Claim claim = store.claim(new ShardId("orders", 0), new Limits(100, 1 << 20, Duration.ofSeconds(30)))
                .orElseThrow();
        assertThat(claim.settle(Outcome.published(claim.events())))
                .isEqualTo(claim.events().size());
        return claim.events().stream().map(Claimed::event).toList();
    }

    static List<String> labels(List<OutboxEvent> events) {
        return events.stream()
                .map(event ->
                        event.message().aggregateId() + ":" + event.sequence().orElse(0))
                .toList();
    }

    static OutboxMessage.Builder message(String aggregate) {
        return OutboxMessage.about("order", aggregate).type("order.placed").channel("orders");
    }

    static void write(Connection connection, Schema schema, OutboxMessage.Builder... messages) {
        List<PendingEvent> events = Stream.of(messages)
                .map(message -> PendingEvent.of(message.build(), "orders", 1, TraceContext.NONE))
                .toList();
        new EventWriter(new TransactionSql.ByConnection(connection), schema).write(events);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            Sql.verbatim(connection).execute(sql);
        }
    }
}
