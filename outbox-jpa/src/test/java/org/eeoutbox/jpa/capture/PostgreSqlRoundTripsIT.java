package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.jpa.capture.GenerationContract.event;
import static org.eeoutbox.jpa.capture.GenerationContract.message;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.sql.PooledConnection;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.Postgres;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.jpa.boot.spi.IntegratorProvider;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGConnectionPoolDataSource;

/** The round trips that events add to a transaction, counted at the driver's socket. */
@Tag("smoke")
class PostgreSqlRoundTripsIT {

    /** More than the five executions after which the driver prepares a statement on the server. */
    private static final int ROUNDS = 7;

    /** A letter for each event names its aggregate; '-' is an unordered event. */
    private static final List<String> TRANSACTIONS = List.of("a", "-", "aa", "aaa", "aaaa", "aaaaa", "ba-");

    private static final String ONE_PER_ENTITY = "a=1 -=1 aa=2 aaa=3 aaaa=4 aaaaa=2 ba-=4";

    private static final Map<String, String> DEFAULTS = Map.of(
            "eclipselink.jdbc.batch-writing", "None",
            "hibernate.jdbc.batch_size", "0",
            "hibernate.order_inserts", "false");

    private static Postgres postgres;
    private static Schema schema;

    private final List<String> fired = new ArrayList<>();
    private final Map<Character, Integer> sequences = new HashMap<>();
    private PooledConnection pooled;

    /** Adds a comment, as tracing tools do. */
    public static class Commenting implements StatementInspector {
        private static final long serialVersionUID = 1;

        @Override
        public String inspect(String sql) {
            return "/* shop */ " + sql;
        }
    }

    /** Makes Hibernate generate the INSERT again for each row, which leaves no statement to replace. */
    public static class DynamicInserts implements IntegratorProvider, Integrator {
        @Override
        public List<Integrator> getIntegrators() {
            return List.of(this);
        }

        @Override
        public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor factory) {
            metadata.getEntityBinding(EventRow.class.getName()).setDynamicInsert(true);
        }

        @Override
        public void disintegrate(SessionFactoryImplementor factory, SessionFactoryServiceRegistry registry) {}
    }

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable();
        schema = new Schema(postgres.dataSource(), Schema.Mode.CREATE, TableNames.DEFAULT);
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @AfterEach
    void clear() throws SQLException {
        pooled.close();
        try (Connection connection = postgres.dataSource().getConnection()) {
            Sql.verbatim(connection).execute("DELETE FROM outbox_event; DELETE FROM outbox_aggregate");
        }
    }

    @Test
    void eclipseLinkTakesOneForEachEntity() throws SQLException {
        assertThat(roundTrips(Provider.ECLIPSELINK, Map.of(), "")).isEqualTo(ONE_PER_ENTITY);
    }

    @Test
    void hibernateTakesOneForEachEntity() throws SQLException {
        assertThat(roundTrips(Provider.HIBERNATE, Map.of(), "")).isEqualTo(ONE_PER_ENTITY);
    }

    @ParameterizedTest
    @CsvSource({
        "hibernate.jdbc.batch_size, 2, &reWriteBatchedInserts=true",
        "hibernate.order_inserts, true, &prepareThreshold=0",
        "hibernate.default_schema, public, &binaryTransfer=false",
        "hibernate.session_factory.statement_inspector, org.eeoutbox.jpa.capture.PostgreSqlRoundTripsIT$Commenting, ''"
    })
    void settingsOfHibernateAndTheDriverChangeNothing(String key, String value, String driver) throws SQLException {
        assertThat(roundTrips(Provider.HIBERNATE, Map.of(key, value), driver)).isEqualTo(ONE_PER_ENTITY);
    }

    @Test
    void oneEventOnHibernateNeedsNoTypedParameters() throws SQLException {
        assertThat(roundTrips(Provider.HIBERNATE, Map.of(), "&stringtype=unspecified"))
                .startsWith("a=1 -=1 ");
    }

    @Test
    void hibernatesOwnInsertRemainsIfItCannotBeReplaced() throws SQLException {
        Map<String, String> settings = Map.of("hibernate.integrator_provider", DynamicInserts.class.getName());

        assertThat(roundTrips(Provider.HIBERNATE, settings, "")).startsWith("a=3 -=2 aa=4 aaa=5 ");
    }

    /** Also checks that the events were entities, and that all were stored in order. */
    private String roundTrips(Provider provider, Map<String, String> settings, String driver) throws SQLException {
        Map<String, String> all = new HashMap<>(DEFAULTS);
        all.putAll(settings);
        List<String> counts = new ArrayList<>();
        try (JpaApplication application =
                new JpaApplication(provider.start(oneConnection(driver), all), schema, EntityCapture.Mode.ENTITY)) {
            // The driver looks up the counter's columns once per connection, when Hibernate asks for their types.
            commit(application, "ba");
            int without = commit(application, "");
            for (String events : TRANSACTIONS) {
                int persisted = application.persisted();
                TreeSet<String> added = new TreeSet<>();
                for (int round = 0; round < ROUNDS; round++) {
                    added.add(String.valueOf(commit(application, events) - without));
                }
                counts.add(events + "=" + String.join("|", added));
                assertThat(application.persisted() - persisted)
                        .isEqualTo(events.length() > 4 ? 0 : ROUNDS * events.length());
            }
        }
        try (Connection connection = postgres.dataSource().getConnection()) {
            assertThat(Sql.verbatim(connection)
                            .strings("SELECT concat(id, aggregateid, sequence) FROM outbox_event ORDER BY position"))
                    .isEqualTo(fired);
        }
        return String.join(" ", counts);
    }

    private int commit(JpaApplication application, String aggregates) {
        Stream.Builder<PendingEvent> events = Stream.builder();
        for (int i = 0; i < aggregates.length(); i++) {
            char id = aggregates.charAt(i);
            PendingEvent event = event(id == '-' ? message("-").unordered() : message(String.valueOf(id)));
            events.add(event);
            fired.add(event.id().toString() + id + (id == '-' ? "" : sequences.merge(id, 1, Integer::sum)));
        }
        return CountingSockets.during(() -> application.transaction(em -> {
            TransactionSql.early(em).query("SELECT 1");
            if (!aggregates.isEmpty()) {
                application.capture(em, events.build().toArray(PendingEvent[]::new));
            }
        }));
    }

    private DataSource oneConnection(String driver) throws SQLException {
        PGConnectionPoolDataSource source = new PGConnectionPoolDataSource();
        source.setUrl(postgres.jdbcUrl("postgres", "postgres") + "&socketFactory=" + CountingSockets.class.getName()
                + driver);
        pooled = source.getPooledConnection();
        DataSource plain = postgres.dataSource();
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> method.getName().equals("getConnection")
                        ? pooled.getConnection()
                        : method.invoke(plain, arguments));
    }
}
