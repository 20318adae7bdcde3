package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.jpa.PostgreSqlRoles;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PostgreSqlEntityIT extends EntityContract {

    private static Postgres postgres;

    @BeforeAll
    static void start() {
        postgres = Postgres.startNonDurable();
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @AfterEach
    void drop() throws SQLException {
        execute(
                "DROP SCHEMA IF EXISTS public, tenant CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO public");
    }

    @Override
    DataSource owner() {
        return postgres.dataSource();
    }

    @Override
    DataSource application() {
        return PostgreSqlRoles.as("outbox_application", postgres);
    }

    @Override
    String enterTenant() {
        return "SET search_path = tenant, public";
    }

    @ParameterizedTest
    @EnumSource
    void concurrentWritersOfOneAggregateGetPositionsInTheOrderOfTheirSequences(Provider provider) throws SQLException {
        try (JpaApplication application = new JpaApplication(provider, owner(), Map.of(), Schema.Mode.CREATE)) {
            application.commit(event(message("a")));
            Runnable writer = () -> IntStream.range(0, 20).forEach(i -> application.commit(event(message("a"))));
            Stream.generate(() -> CompletableFuture.runAsync(writer, task -> new Thread(task).start()))
                    .limit(4)
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThat(strings("SELECT sequence FROM outbox_event ORDER BY position"))
                .isEqualTo(
                        IntStream.rangeClosed(1, 81).mapToObj(Integer::toString).toList());
    }

    @ParameterizedTest
    @EnumSource
    void onlyOrderedEntitiesHaveCountersAndThoseFollowTheFloors(Provider provider) throws SQLException {
        try (JpaApplication application = new JpaApplication(provider, owner(), Map.of(), Schema.Mode.CREATE)) {
            application.commit(event(message("old")));
            application.commit(event(message("loose").unordered()));
            execute("UPDATE outbox_schema SET applied_at = to_timestamp(-version) WHERE version < 0");
            application.commit(event(message("old")));
            application.commit(event(message("new")));
        }

        assertThat(strings("SELECT sequence FROM outbox_event ORDER BY position"))
                .containsExactly("1", null, "1000001", "2000001");
        assertThat(strings("SELECT aggregateid FROM outbox_aggregate ORDER BY 1"))
                .containsExactly("new", "old");
    }
}
