package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.lang.reflect.Field;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.Schema.Mode;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Writing and reading the entity with both providers. */
abstract class EntityContract extends GenerationContract {

    /** In Europe/Berlin the first two are the same local time, and the third, read as a local time, does not exist. */
    private static final List<Instant> TIMES = Stream.of(
                    "2026-10-25T00:30:00.123456Z", "2026-10-25T01:30:00.123456Z", "2026-03-29T02:30:00Z")
            .map(Instant::parse)
            .toList();

    /** May insert events but not read them. */
    abstract DataSource application();

    /** The statement that switches a connection to the schema {@code tenant}. */
    abstract String enterTenant();

    /** What the entity returns for a stored time. */
    Instant asRead(Provider provider, Instant time) {
        return time;
    }

    @ParameterizedTest
    @EnumSource
    void relayAndJpqlReadWhatAnInsertOnlyRolePersisted(Provider provider) {
        schema(Mode.CREATE).dialect();
        byte[] payload = new byte[1_000_000];
        new Random(1).nextBytes(payload);
        String note = "漢#?".repeat(10_000);
        PendingEvent full = new PendingEvent(
                UUID.randomUUID(),
                message("é🎉' ").version(3).contentType("a/b").payload(payload).build(),
                TIMES.get(0),
                SHARD,
                Map.of("note", note));
        PendingEvent bare = event(message("bare").unordered());
        try (JpaApplication writer = new JpaApplication(provider, application(), Map.of(), Mode.VALIDATE)) {
            writer.commit(full, bare);
            assertThat(writer.persisted()).isEqualTo(2);
        }

        List<OutboxEvent> events = pending();
        assertThat(events).extracting(OutboxEvent::id).containsExactly(full.id(), bare.id());
        assertThat(events.get(0).message().payload()).contains(payload);
        assertThat(events.get(0).message().headers()).isEqualTo(full.headers());
        try (JpaApplication reader = start(provider)) {
            reader.transaction(em -> {
                assertThat(only(em, "id", full.id()))
                        .isSameAs(em.find(EventRow.class, full.id()))
                        .extracting(
                                "id",
                                "channel",
                                "shard",
                                "aggregateType",
                                "aggregateId",
                                "type",
                                "schemaVersion",
                                "sequence",
                                "contentType",
                                "headers",
                                "payload")
                        .containsExactly(
                                full.id(),
                                "orders",
                                0,
                                "order",
                                "é🎉' ",
                                "order.placed",
                                3,
                                1L,
                                "a/b",
                                "{\"note\":\"" + note + "\"}",
                                payload);
                assertThat(em.find(EventRow.class, bare.id()))
                        .extracting("sequence", "headers", "payload")
                        .containsOnlyNulls();
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void timesSurviveDaylightSaving(Provider provider) {
        try (JpaApplication application = start(provider)) {
            for (Instant time : TIMES) {
                application.commit(at(time));
                application.transaction(em -> assertThat(only(em, "occurredAt", time.atOffset(ZoneOffset.ofHours(5)))
                                .getOccurredAt()
                                .toInstant())
                        .isEqualTo(asRead(provider, time)));
            }
        }
        assertThat(pending()).extracting(OutboxEvent::occurredAt).isEqualTo(TIMES);
    }

    @ParameterizedTest
    @EnumSource
    void positionsFollowTheOrderOfFiringAcrossEntitiesAndStatements(Provider provider) {
        List<UUID> fired = new ArrayList<>();
        try (JpaApplication application = start(provider)) {
            for (int size : List.of(4, 4, 5, 1, 4, 4)) {
                PendingEvent[] events =
                        Stream.generate(() -> at(TIMES.get(0))).limit(size).toArray(PendingEvent[]::new);
                application.commit(events);
                Stream.of(events).map(PendingEvent::id).forEach(fired::add);
            }
            assertThat(application.persisted()).isEqualTo(17);
        }
        assertThat(pending()).extracting(OutboxEvent::id).isEqualTo(fired);
        assertThat(pending())
                .extracting(event -> event.sequence().orElseThrow())
                .isEqualTo(LongStream.rangeClosed(1, 22).boxed().toList());
    }

    @ParameterizedTest
    @EnumSource
    void aReaderNeitherChangesNorCachesRows(Provider provider) throws SQLException {
        PendingEvent event = event(message("a").payload(new byte[] {1}));
        try (JpaApplication application = start(provider)) {
            application.commit(event);
            application.transaction(em -> {
                EventRow row = em.find(EventRow.class, event.id());
                row.getPayload()[0] = 2;
                assertThat(row.getPayload()).containsExactly(1);
                overwrite(row, "aggregateId", "changed");
            });
            assertThat(pendingIds()).containsExactly("a");
            execute("DELETE FROM outbox_event");
            application.transaction(
                    em -> assertThat(em.find(EventRow.class, event.id())).isNull());
        }
    }

    @ParameterizedTest
    @CsvSource({"ECLIPSELINK, ALL", "ECLIPSELINK, UNSPECIFIED", "HIBERNATE, ALL", "HIBERNATE, DISABLE_SELECTIVE"})
    void aPublishedEventIsNotFoundWhateverTheSharedCacheMode(Provider provider, String mode) throws SQLException {
        Map<String, String> settings = Map.of(
                "jakarta.persistence.sharedCache.mode",
                mode,
                "hibernate.cache.region.factory_class",
                MapRegionFactory.class.getName());
        PendingEvent event = event(message("a"));
        Map<String, Object> readOnly = Map.of("eclipselink.read-only", "true");
        try (JpaApplication application = new JpaApplication(provider, owner(), settings, Mode.CREATE)) {
            application.commit(event);
            application.transaction(em -> assertThat(only(em, "id", event.id())).isNotNull());
            application.transaction(em ->
                    assertThat(em.find(EventRow.class, event.id(), readOnly)).isNotNull());

            execute("DELETE FROM outbox_event");

            application.transaction(em -> {
                assertThat(em.find(EventRow.class, event.id())).isNull();
                assertThat(em.find(EventRow.class, event.id(), readOnly)).isNull();
                assertThat(em.getEntityManagerFactory().getCache().contains(EventRow.class, event.id()))
                        .isFalse();
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void anEventOfATenantCreatedAfterTheStartReachesTheRelay(Provider provider) {
        try (JpaApplication application = start(provider)) {
            application.commit(event(message("before")));
            new Schema(owner(), Mode.CREATE, new TableNames("tenant", "outbox_")).dialect();
            application.transaction(em -> {
                TransactionSql.early(em).update(enterTenant());
                application.capture(em, event(message("tenant")));
            });
        }
        assertThat(pendingIds()).containsExactly("before", "tenant");
    }

    @ParameterizedTest
    @CsvSource({
        "ECLIPSELINK,SQL,outbox_,event",
        "ECLIPSELINK,ENTITY,own_,event",
        "ECLIPSELINK,ENTITY,outbox_,waiting",
        "HIBERNATE,ENTITY,own_,event"
    })
    void statementsWriteWhatTheEntityCannotOrMustNot(
            Provider provider, EntityCapture.Mode mode, String prefix, String table) throws SQLException {
        Schema schema = new Schema(owner(), Mode.CREATE, new TableNames(null, prefix));
        Map<String, String> settings = Map.of("hibernate.hbm2ddl.auto", "validate");
        try (JpaApplication application = new JpaApplication(provider.start(owner(), settings), schema, mode)) {
            application.commit(
                    event(table.equals("waiting") ? message("a").unordered().availableAt(TIMES.get(0)) : message("a")));
            assertThat(application.persisted()).isZero();
        }
        assertThat(strings(schema.text("SELECT aggregateid FROM outbox_" + table)))
                .containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({
        "hibernate.default_schema,elsewhere",
        "hibernate.globally_quoted_identifiers,true",
        "hibernate.type.preferred_uuid_jdbc_type,CHAR",
        "hibernate.timezone.default_storage,NORMALIZE",
        "hibernate.timezone.default_storage,COLUMN",
        "hibernate.jdbc.time_zone,Asia/Tokyo"
    })
    void hibernateSettingsDoNotChangeTheRow(String key, String value) {
        PendingEvent event = at(TIMES.get(0));
        try (JpaApplication application =
                new JpaApplication(Provider.HIBERNATE, owner(), Map.of(key, value), Mode.CREATE)) {
            application.commit(event);
        }
        assertThat(pending())
                .singleElement()
                .returns(event.id(), OutboxEvent::id)
                .returns(event.occurredAt(), OutboxEvent::occurredAt);
    }

    private JpaApplication start(Provider provider) {
        return new JpaApplication(provider, owner(), Map.of(), Mode.CREATE);
    }

    private static PendingEvent at(Instant time) {
        return new PendingEvent(UUID.randomUUID(), message("a").build(), time, SHARD, Map.of());
    }

    private static EventRow only(EntityManager em, String attribute, Object value) {
        return em.createQuery(
                        "SELECT e FROM OutboxEventRow e WHERE e." + attribute + " = :v ORDER BY e.sequence",
                        EventRow.class)
                .setParameter("v", value)
                .getSingleResult();
    }

    /** As an object mapper might. */
    private static void overwrite(EventRow row, String name, Object value) {
        try {
            Field field = EventRow.class.getDeclaredField(name);
            field.setAccessible(true);
            field.set(row, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
