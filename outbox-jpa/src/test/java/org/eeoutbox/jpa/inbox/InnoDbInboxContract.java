package org.eeoutbox.jpa.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.jpa.FirstWriterRollback;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.dialect.InboxDialect.TransactionMark;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The inbox on MariaDB and MySQL. */
abstract class InnoDbInboxContract extends InboxContract {

    private static final Position POSITION = new Position("/shop", "order", "new", 1, OptionalLong.of(0));

    abstract InnoDbServer server();

    @Override
    DataSource dataSource() {
        return server().dataSource();
    }

    /** Deliveries of one event meet at its key; those of different events meet at the aggregate's row. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theVictimOfADeadlockOnANewKeyIsToldToRetry(boolean sameEvent) throws Exception {
        Schema schema = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        RuntimeException victim = FirstWriterRollback.victim(() -> {
            String key = UUID.randomUUID().toString();
            Position position = new Position("/shop", "order", key, 1, OptionalLong.of(0));
            List<Arrival> arrivals = new CopyOnWriteArrayList<>();

            List<RuntimeException> failures = FirstWriterRollback.provoke(server(), connection -> {
                ReceivedEvent event =
                        ReceivedEvent.of(sameEvent ? key : UUID.randomUUID().toString());
                arrivals.add(new InboxTable(new TransactionSql.ByConnection(connection), schema, "billing")
                        .receive(event, position));
            });

            assertThat(arrivals).extracting(Arrival::isDuplicate).containsExactly(false, false, sameEvent);
            return failures;
        });

        assertThat(victim).isInstanceOf(OutboxStoreException.class).hasMessageContaining("Retry the delivery");
    }

    @Test
    void anOldSnapshotDoesNotHideTheLatestSequence() throws SQLException {
        Schema schema = new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT);
        try (Connection old = dataSource().getConnection();
                Connection other = dataSource().getConnection()) {
            old.setAutoCommit(false);
            assertThat(Sql.verbatim(old).exists("SELECT 1 FROM outbox_inbox_sequence"))
                    .isFalse();
            InboxTable ahead = new InboxTable(new TransactionSql.ByConnection(other), schema, "billing");
            ahead.advance(POSITION, 7);
            ahead.advance(POSITION, 7);

            InboxTable behind = new InboxTable(new TransactionSql.ByConnection(old), schema, "billing");
            assertThat(behind.advance(POSITION, 3)).hasValue(7);
        }
    }

    /** A consumer without the inbox is called again if it has lost this mark, so a wrong answer loses or repeats its effects. */
    @ParameterizedTest
    @CsvSource({
        "DO 1, false, true",
        "DO 1, true, true",
        "COMMIT, false, true",
        "COMMIT, true, true",
        "CALL book(), true, true",
        "TRUNCATE TABLE effect, true, true",
        "ROLLBACK, false, false",
        "ROLLBACK, true, false"
    })
    void aRollbackMarkOutlastsCommitsAndCaughtErrors(String statement, boolean catchesAnError, boolean remains)
            throws SQLException {
        try (Connection connection = beginWithTwoAccounts()) {
            Sql sql = Sql.verbatim(connection);
            TransactionMark mark = rollbackMark(connection);
            sql.execute("UPDATE account SET balance = 1 WHERE id = 1");
            if (catchesAnError) {
                assertThatThrownBy(() -> sql.execute("INSERT INTO account VALUES (1, 0)"))
                        .hasMessageContaining("Duplicate");
            }

            sql.execute(statement);

            assertThat(mark.remains(new TransactionSql.ByConnection(connection)))
                    .isEqualTo(remains);
            connection.rollback();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DO 1", "COMMIT"})
    void aRollbackMarkEndsWithACaughtDeadlock(String earlierStatement) throws Exception {
        try (Connection victim = beginWithTwoAccounts();
                Connection other = dataSource().getConnection()) {
            TransactionMark mark = rollbackMark(victim);
            Sql.verbatim(victim).execute(earlierStatement);
            Sql.verbatim(victim).execute("UPDATE account SET balance = 1 WHERE id = 1");
            other.setAutoCommit(false);
            // InnoDB rolls back the transaction that has written less.
            Sql.verbatim(other).execute("INSERT INTO effect VALUES ('a', 'b')" + ", ('a', 'b')".repeat(50));
            Sql.verbatim(other).execute("UPDATE account SET balance = 2 WHERE id = 2");
            FutureTask<Integer> crossing =
                    new FutureTask<>(() -> Sql.verbatim(other).update("UPDATE account SET balance = 2 WHERE id = 1"));
            new Thread(crossing).start();

            assertThatThrownBy(() -> Sql.verbatim(victim).execute("UPDATE account SET balance = 1 WHERE id = 2"))
                    .hasMessageContaining("Deadlock");

            assertThat(crossing.get()).isOne();
            assertThat(mark.remains(new TransactionSql.ByConnection(victim))).isFalse();
            other.rollback();
            victim.rollback();
        }
    }

    private Connection beginWithTwoAccounts() throws SQLException {
        Connection connection = dataSource().getConnection();
        Sql sql = Sql.verbatim(connection);
        sql.execute("CREATE TABLE IF NOT EXISTS account (id integer PRIMARY KEY, balance integer)");
        sql.execute("REPLACE INTO account VALUES (1, 0), (2, 0)");
        sql.execute("CREATE PROCEDURE IF NOT EXISTS book() COMMIT");
        connection.setAutoCommit(false);
        return connection;
    }

    private TransactionMark rollbackMark(Connection connection) {
        return new Schema(dataSource(), Schema.Mode.VALIDATE, TableNames.DEFAULT)
                .dialect()
                .rollbackMark()
                .orElseThrow()
                .apply(new TransactionSql.ByConnection(connection));
    }
}
