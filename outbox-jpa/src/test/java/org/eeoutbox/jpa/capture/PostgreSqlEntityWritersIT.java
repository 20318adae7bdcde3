package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.eeoutbox.jpa.capture.GenerationContract.event;
import static org.eeoutbox.jpa.capture.GenerationContract.message;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.util.Throwables;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.lab.Postgres;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The entity's INSERT that draws the sequence, among other writers and when things go wrong. The unit batches its writes. */
class PostgreSqlEntityWritersIT {

    private static Postgres postgres;
    private static DataSource owner;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable();
        owner = postgres.dataSource();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @AfterEach
    void drop() throws SQLException {
        try (Connection connection = owner.getConnection()) {
            Sql.verbatim(connection).execute("DROP SCHEMA IF EXISTS public, tenant CASCADE; CREATE SCHEMA public");
        }
    }

    @ParameterizedTest
    @EnumSource
    void concurrentWritersWithRollbacksLeaveNoGapAndNoInversion(Provider provider) throws SQLException {
        Queue<String> committed = new ConcurrentLinkedQueue<>();
        try (JpaApplication application = application(provider)) {
            application.transaction(em -> {});
            IntStream.range(0, 6)
                    .mapToObj(seed -> CompletableFuture.runAsync(
                            () -> write(application, new Random(seed), committed), task -> new Thread(task).start()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(strings("SELECT id FROM outbox_event"))
                .hasSizeGreaterThan(300)
                .hasSameElementsAs(committed);
        assertThat(strings("SELECT concat(aggregateid, ' ', sequence) FROM (SELECT *, row_number() OVER"
                        + " (PARTITION BY aggregateid ORDER BY position) AS n FROM outbox_event) e"
                        + " WHERE sequence IS DISTINCT FROM n"))
                .isEmpty();
    }

    /** One to five events, in half of the transactions of one aggregate. A deadlock fails the test. */
    private static void write(JpaApplication application, Random random, Queue<String> committed) {
        for (int i = 0; i < 40; i++) {
            int first = random.nextInt(3);
            int spread = random.nextBoolean() ? 1 : 3;
            PendingEvent[] events = Stream.generate(() -> event(message("a" + (first + random.nextInt(spread)) % 3)))
                    .limit(1 + random.nextInt(5))
                    .toArray(PendingEvent[]::new);
            if (random.nextInt(5) > 0) {
                application.commit(events);
                Stream.of(events).forEach(event -> committed.add(event.id().toString()));
            } else {
                assertThatThrownBy(() -> application.transaction(em -> {
                            application.capture(em, events);
                            throw new CancellationException();
                        }))
                        .isInstanceOf(CancellationException.class);
            }
        }
    }

    /** PostgreSQL would answer the commit with a silent rollback, so capture itself has to fail. */
    @ParameterizedTest
    @CsvSource({"ECLIPSELINK, 1", "ECLIPSELINK, 3", "HIBERNATE, 1", "HIBERNATE, 3"})
    void captureFailsAfterACaughtSqlError(Provider provider, int events) {
        try (JpaApplication application = application(provider)) {
            application.transaction(em -> {});
            assertThatThrownBy(() -> application.transaction(em -> {
                        catchAnError(em);
                        application.capture(
                                em,
                                Stream.generate(() -> event(message("a").unordered()))
                                        .limit(events)
                                        .toArray(PendingEvent[]::new));
                        throw new AssertionError("Capture has reported success.");
                    }))
                    .hasStackTraceContaining("current transaction is aborted");
        }
    }

    private static void catchAnError(EntityManager em) {
        try {
            TransactionSql.early(em).withConnection(connection -> {
                assertThatThrownBy(() -> Sql.verbatim(connection).execute("SELECT 1 / 0"))
                        .hasMessageContaining("division by zero");
                return true;
            });
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The driver would quote the headers and the payload of a failed batch. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aConflictOnHibernateAdvisesARetryAndQuotesNoEvent(int count) {
        PendingEvent[] events = Stream.generate(() -> event(message("a").header("note", "confidential")))
                .limit(count)
                .toArray(PendingEvent[]::new);
        try (JpaApplication application = application(Provider.HIBERNATE)) {
            assertThatThrownBy(() -> application.transaction(em -> {
                        TransactionSql.early(em).update("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
                        TransactionSql.early(em).query("SELECT 1");
                        application.commit(event(message("a")));
                        application.capture(em, events);
                    }))
                    .isInstanceOf(OutboxCaptureException.class)
                    .hasMessageContaining("Retry the whole transaction")
                    .cause()
                    .hasMessageNotContaining("confidential");
        }
    }

    @Test
    void aFailedInsertOnHibernateQuotesNoEvent() {
        PendingEvent[] events = Stream.generate(() -> event(message("a").header("note", "confidential")))
                .limit(3)
                .toArray(PendingEvent[]::new);
        try (JpaApplication application = application(Provider.HIBERNATE)) {
            application.commit(event(message("a")));

            Throwable failure = catchThrowable(() -> application.transaction(em -> {
                TransactionSql.early(em).update("ALTER TABLE outbox_event RENAME payload TO gone");
                application.capture(em, events);
            }));

            assertThat(failure).hasStackTraceContaining("does not exist");
            assertThat(Throwables.getStackTrace(failure)).doesNotContain("confidential");
        }
    }

    @Test
    void aHibernateSessionKeepsItsBatchSizeAndNoEvent() {
        try (JpaApplication application = application(Provider.HIBERNATE)) {
            application.transaction(em -> {
                Session session = em.unwrap(Session.class);
                session.setJdbcBatchSize(7);
                application.capture(em, event(message("a")), event(message("a")));
                assertThat(session.getJdbcBatchSize()).isEqualTo(7);
                assertThat(session.getStatistics().getEntityCount()).isZero();
            });
        }
    }

    /** An event may be fired before the start-up check that compares the channels of all schemas. */
    @ParameterizedTest
    @EnumSource
    void eventsGoToATenantsOwnOutboxThatIsFoundAfterTheFirstEvent(Provider provider) throws SQLException {
        Schema tenant = new Schema(owner, Schema.Mode.CREATE, new TableNames("tenant", "outbox_"));
        new JdbcOutboxStore(owner, tenant, 1, true).open(Set.of("orders"));
        Schema schema = new Schema(owner, Schema.Mode.CREATE, TableNames.DEFAULT);
        try (JpaApplication application =
                new JpaApplication(provider.start(owner, Map.of()), schema, EntityCapture.Mode.ENTITY)) {
            application.commit(event(message("early")));
            schema.requireShards(Set.of("orders"), 1, owner);
            application.transaction(em -> {
                TransactionSql.early(em).update("SET search_path = tenant");
                application.capture(em, event(message("own")));
            });
        }

        assertThat(strings("SELECT aggregateid FROM tenant.outbox_event")).containsExactly("own");
        assertThat(strings("SELECT aggregateid FROM public.outbox_event")).containsExactly("early");
    }

    private static JpaApplication application(Provider provider) {
        return new JpaApplication(provider, owner, Map.of(), Schema.Mode.CREATE);
    }

    private static List<String> strings(String query) throws SQLException {
        try (Connection connection = owner.getConnection()) {
            return Sql.verbatim(connection).strings(query);
        }
    }
}
