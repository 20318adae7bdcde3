package org.eeoutbox.jpa.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.schema.Migrations;
import org.eeoutbox.jpa.schema.Scripts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WildFly starts its WARs at once, and by default they all use one H2 database. */
@Tag("smoke")
class H2ConcurrentCreationTest {

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

    @ParameterizedTest
    @CsvSource({"1, true", "2, true", "4, true", "6, true", "4, false"})
    void aWarThatStartsWhileAnotherCreatesTheTablesWaits(int version, boolean autoCommit) throws Exception {
        try (Connection first = DriverManager.getConnection(url);
                Connection second = DriverManager.getConnection(url)) {
            first.setAutoCommit(autoCommit);
            Dialect dialect = Dialect.of(first);
            Scripts scripts = new Scripts(dialect, TableNames.DEFAULT);
            FutureTask<Integer> later = new FutureTask<>(() -> {
                assertThat(new Migrations(second, dialect, TableNames.DEFAULT).createAtStartup(""))
                        .isEmpty();
                return scripts.installed(second);
            });
            Thread thread = new Thread(later);
            Connection overtaken = (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                        if (thread.getState() == Thread.State.NEW && scripts.installed(second) == version) {
                            thread.start();
                            await().atMost(Duration.ofMinutes(1))
                                    .until(() -> later.isDone() || thread.getState() == Thread.State.BLOCKED);
                        }
                        try {
                            return method.invoke(first, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });

            assertThat(new Migrations(overtaken, dialect, TableNames.DEFAULT).createAtStartup(""))
                    .isEmpty();
            assertThat(thread.getState()).isNotEqualTo(Thread.State.NEW);
            assertThat(later.get())
                    .as("the version on which the second WAR starts")
                    .isEqualTo(scripts.latest());
            assertThat(scripts.installed(first)).isEqualTo(scripts.latest());
            assertThat(Sql.verbatim(first).exists("SELECT origin_id, done FROM outbox_audit"))
                    .isFalse();
        }
    }

    @Test
    void tablesThatATransactionHasCreatedFitAfterItsRollback() throws Exception {
        try (Connection connection = DriverManager.getConnection(url)) {
            connection.setAutoCommit(false);
            Migrations migrations = new Migrations(connection, Dialect.of(connection), TableNames.DEFAULT);
            assertThat(migrations.createAtStartup("")).isEmpty();

            connection.rollback();

            assertThat(migrations.check(false, "")).isEmpty();
        }
    }
}
