package org.eeoutbox.jpa.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.store.TableNames;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SqlRunnerTest {

    private static final Fragment NAMES = Fragment.of("SELECT name FROM item");

    private final JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:" + UUID.randomUUID(), "", "");
    private final SqlRunner runner =
            new SqlRunner(pool, () -> new SqlContext(new Syntax() {}, TableNames.DEFAULT), Duration.ofSeconds(30));

    @BeforeEach
    void createTable() throws SQLException {
        runner.commit(sql -> sql.update("CREATE TABLE item (id int, name varchar(9))"));
        runner.commit(sql -> sql.update(Fragment.of("INSERT INTO item VALUES (1, 'a'), (2, 'b'), (3, ?)", "c")));
    }

    @AfterEach
    void everyConnectionIsReturned() {
        assertThat(pool.getActiveConnections()).isZero();
        pool.dispose();
    }

    @Test
    void fragmentsKeepTheirValuesInTheOrderOfTheText() throws SQLException {
        Fragment either =
                Fragment.join(" OR ", List.of(Fragment.of("name = ?", "a"), Fragment.in("id", List.of(2, 3))));
        Fragment condition = Fragment.EMPTY
                .andIfPresent("id = ?", Optional.empty())
                .and(either.parenthesized())
                .andIfPresent("id > ?", Optional.of(1));

        assertThat(names(NAMES.where(condition).append(" ORDER BY id DESC LIMIT ?", 5)))
                .containsExactly("c", "b");
    }

    @Test
    void noConditionMatchesEveryRowAndNoValueMatchesNone() throws SQLException {
        assertThat(names(NAMES.where(Fragment.EMPTY))).hasSize(3);
        assertThat(names(NAMES.where(Fragment.in("id", List.of())))).isEmpty();
    }

    @Test
    void aValueMayBeNull() throws SQLException {
        runner.commit(sql -> sql.update(
                Fragment.of("UPDATE item SET name = ?", (Object) null).append(" WHERE id = ?", 1)));

        assertThat(names(NAMES)).containsExactlyInAnyOrder(null, "b", "c");
    }

    @Test
    void aDryRunIsRolledBack() throws SQLException {
        int deleted = runner.commitRetrying("delete", true, sql -> sql.update("DELETE FROM item"));

        assertThat(deleted).isEqualTo(3);
        assertThat(names(NAMES)).hasSize(3);
    }

    @Test
    void aDeadlockIsRolledBackAndRetried() throws SQLException {
        AtomicInteger attempts = new AtomicInteger();
        runner.commitRetrying("insert", false, sql -> {
            sql.update("INSERT INTO item VALUES (4, ?)", "try " + attempts.incrementAndGet());
            if (attempts.get() == 1) {
                throw new SQLTransactionRollbackException("deadlock");
            }
            return true;
        });

        assertThat(names(NAMES)).containsExactlyInAnyOrder("a", "b", "c", "try 2");
    }

    @Test
    void anotherFailureSaysThatNothingWasChanged() throws SQLException {
        Sql.Work<Integer> failing = sql -> sql.update("DELETE FROM item") + sql.update("DELETE FROM missing");

        assertThatThrownBy(() -> runner.commitRetrying("delete", false, failing))
                .isInstanceOf(OutboxStoreException.class)
                .hasMessageStartingWith("The database could not delete")
                .hasMessageEndingWith("Nothing was changed by this transaction.");
        assertThat(names(NAMES)).hasSize(3);
    }

    @Test
    void chunksKeepTheOrderAndAreNeverEmpty() {
        assertThat(Chunks.of(List.of(1, 2, 3), 2)).isEqualTo(List.of(List.of(1, 2), List.of(3)));
        assertThat(Chunks.of(List.of(1, 2), 2)).hasSize(1);
        assertThat(Chunks.of(List.of(), 2)).isEmpty();
    }

    private List<String> names(Fragment query) throws SQLException {
        return runner.read(sql -> sql.list(row -> row.getString("name"), query));
    }
}
