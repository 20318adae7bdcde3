package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Scripts;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Schema.Mode;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.spi.ShardId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a provider generates, the outbox ends up with the tables of its scripts. Each test gets an empty database. */
abstract class GenerationContract {

    static final ShardId SHARD = new ShardId("orders", 0);

    private static final String ACTION = "jakarta.persistence.schema-generation.database.action";
    private static final OutboxStore.Limits LIMITS = new OutboxStore.Limits(100, 1 << 24, Duration.ofSeconds(30));
    private static final Logger LOG = Logger.getLogger("org.eeoutbox.store");

    /** The columns that providers generated from the first release's mapping. */
    private static final String GENERATED = "CREATE TABLE outbox_event (id varchar(255) PRIMARY KEY,"
            + " channel varchar(255), shard integer, aggregatetype varchar(255), aggregateid varchar(255),"
            + " type varchar(255), schema_version integer, sequence bigint, content_type varchar(255),"
            + " headers varchar(255), payload varchar(255), occurred_at timestamp NULL)";

    private final List<String> warnings = new ArrayList<>();

    abstract DataSource owner();

    @BeforeEach
    void listen() {
        LOG.setFilter(entry -> warnings.add(entry.getMessage()));
    }

    @AfterEach
    void stopListening() {
        LOG.setFilter(null);
    }

    @ParameterizedTest
    @CsvSource({
        "ECLIPSELINK," + ACTION + ",create,false",
        "ECLIPSELINK," + ACTION + ",drop-and-create,true",
        "ECLIPSELINK,eclipselink.ddl-generation,create-or-extend-tables,false",
        "ECLIPSELINK,eclipselink.ddl-generation,drop-and-create-tables,true",
        "HIBERNATE," + ACTION + ",create,false",
        "HIBERNATE," + ACTION + ",drop-and-create,true",
        "HIBERNATE,hibernate.hbm2ddl.auto,update,false",
        "HIBERNATE,hibernate.hbm2ddl.auto,validate,false",
        "HIBERNATE,hibernate.hbm2ddl.auto,create,true",
        "HIBERNATE,hibernate.hbm2ddl.auto,create-drop,true"
    })
    void restartsKeepPendingEventsUnlessTheSettingDropsData(Provider provider, String key, String value, boolean drops)
            throws SQLException {
        List<String> expected = new ArrayList<>();
        List<List<String>> definitions = new ArrayList<>();
        for (Mode mode : List.of(Mode.CREATE, Mode.VALIDATE, Mode.CREATE)) {
            try (JpaApplication application = new JpaApplication(provider, owner(), Map.of(key, value), mode)) {
                String id = "start " + definitions.size();
                application.commit(event(message(id)));
                if (drops) {
                    expected.clear();
                }
                expected.add(id);
                assertThat(pendingIds()).isEqualTo(expected);
                assertThat(warnings)
                        .hasSize(drops ? definitions.size() : 0)
                        .allMatch(text -> text.startsWith("OUTBOX-141"));
                definitions.add(columns());
            }
        }
        assertThat(definitions).containsOnly(definitions.get(0));
        assertThat(definitions.get(0)).hasSize(15);
    }

    @ParameterizedTest
    @EnumSource
    void aStartReportsTheEventsThatDropAndCreateLeaves(Provider provider) throws SQLException {
        Map<String, String> settings = Map.of(ACTION, "drop-and-create");
        for (int start = 0; start < 2; start++) {
            try (JpaApplication application = new JpaApplication(provider, owner(), settings, Mode.CREATE)) {
                application.commit(event(message("1")
                        .unordered()
                        .availableAfter(Duration.ofDays(1))
                        .cancellable()));
            }
        }
        assertThat(warnings)
                .filteredOn(text -> text.startsWith("OUTBOX-135"))
                .singleElement()
                .asString()
                .contains("'orders' still has 0 quarantined and 1 waiting", "outboxctl discard");
    }

    @ParameterizedTest
    @EnumSource
    void anExplicitValidateAsksForTheScriptsAndTheyRun(Provider provider) throws SQLException {
        Map<String, String> settings = Map.of(ACTION, "drop-and-create");
        try (JpaApplication application = new JpaApplication(provider, owner(), settings, Mode.VALIDATE)) {
            assertThatThrownBy(application::commit).hasMessageContaining("v1.sql");
        }
        assertThat(runScripts(true)).isZero();
        try (JpaApplication application = new JpaApplication(provider, owner(), settings, Mode.VALIDATE)) {
            application.commit(event(message("a")));
        }
        assertThat(pendingIds()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aGeneratedTableIsReplacedEvenAfterTheScriptsFailedOnIt(boolean stopOnError) throws SQLException {
        execute(GENERATED);
        assertThat(runScripts(stopOnError)).isPositive();
        assertThatThrownBy(schema(Mode.VALIDATE)::dialect)
                .hasMessageContainingAll("generated by a JPA provider", "outboxctl schema migrate");
        schema(Mode.CREATE).dialect();
        assertThat(columns()).hasSize(15);
        assertThat(pending()).isEmpty();
    }

    @Test
    void aGeneratedTableWithRowsIsNeverDropped() throws SQLException {
        execute(GENERATED);
        execute("INSERT INTO outbox_event (id) VALUES ('kept')");
        assertThatThrownBy(schema(Mode.CREATE)::dialect).hasMessageContaining("it has rows. Rename it");
        execute("ALTER TABLE outbox_event RENAME TO saved");
        schema(Mode.CREATE).dialect();
        assertThat(strings("SELECT id FROM saved")).containsExactly("kept");
    }

    @Test
    void anotherProductsTableOfTheSameNameIsNeverDropped() throws SQLException {
        execute("CREATE TABLE outbox_event (id integer PRIMARY KEY, theirs integer)");
        assertThatThrownBy(schema(Mode.CREATE)::dialect).hasMessageContaining("outbox.table.prefix");
        assertThat(strings("SELECT theirs FROM outbox_event")).isEmpty();
    }

    @Test
    void aDroppedTableIsCreatedAgain() throws SQLException {
        schema(Mode.CREATE).dialect();
        List<String> before = columns();
        execute("DROP TABLE outbox_event");
        assertThatThrownBy(schema(Mode.VALIDATE)::dialect).hasMessageContaining("outboxctl schema migrate");
        schema(Mode.CREATE).dialect();
        assertThat(columns()).isEqualTo(before);
    }

    /** Returns the number of statements that failed. */
    private int runScripts(boolean stopOnError) throws SQLException {
        int failures = 0;
        try (Connection connection = owner().getConnection()) {
            Scripts scripts = new Scripts(Dialect.of(connection), TableNames.DEFAULT);
            for (int version = 1; version <= scripts.latest(); version++) {
                for (String statement : scripts.statements(version)) {
                    try {
                        Sql.verbatim(connection).execute(statement);
                    } catch (SQLException e) {
                        failures++;
                        if (stopOnError) {
                            return failures;
                        }
                    }
                }
            }
        }
        return failures;
    }

    private List<String> columns() throws SQLException {
        return strings("SELECT CONCAT_WS(' ', column_name, data_type, character_maximum_length, is_nullable,"
                + " column_default, collation_name) FROM information_schema.columns"
                + " WHERE table_name IN ('outbox_event', 'OUTBOX_EVENT') AND table_schema = '"
                + schema(Mode.VALIDATE).home() + "' ORDER BY ordinal_position");
    }

    Schema schema(Mode mode) {
        return new Schema(owner(), mode, TableNames.DEFAULT);
    }

    /** What the relay would publish, in its order. */
    List<OutboxEvent> pending() {
        OutboxStore store = new JdbcOutboxStore(owner(), schema(Mode.VALIDATE), 1, true);
        store.open(Set.of("orders"));
        try (OutboxStore.Claim claim = store.claim(SHARD, LIMITS).orElseThrow()) {
            return claim.events().stream().map(OutboxStore.Claimed::event).toList();
        }
    }

    List<String> pendingIds() {
        return pending().stream().map(event -> event.message().aggregateId()).toList();
    }

    static OutboxMessage.Builder message(String id) {
        return OutboxMessage.about("order", id).type("order.placed");
    }

    static PendingEvent event(OutboxMessage.Builder message) {
        return PendingEvent.of(message.build(), "orders", 1, TraceContext.NONE);
    }

    void execute(String statement) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            Sql.verbatim(connection).execute(statement);
        }
    }

    List<String> strings(String query) throws SQLException {
        try (Connection connection = owner().getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }
}
