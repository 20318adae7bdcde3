package org.eeoutbox.bench.suite.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import org.eeoutbox.bench.contenders.Database;
import org.eeoutbox.lab.Postgres;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class EffectsTest {

    private static Postgres postgres;
    private static Database database;
    private static Effects effects;

    @BeforeAll
    static void start() throws SQLException {
        postgres = Postgres.builder().start();
        database = Database.of(postgres, "postgres");
        effects = new Effects(database);
    }

    @AfterAll
    static void stop() {
        postgres.close();
    }

    @Test
    void takesTheRateFromTheRows() throws SQLException {
        insert(1, 2, 3);

        effects.verify(3, true);
        assertThat(effects.perSecond()).isEqualTo(4);
    }

    @Test
    void rejectsARepeatedEffect() throws SQLException {
        insert(1, 2, 2);

        assertThatThrownBy(() -> effects.verify(2, false)).hasMessageContaining("2 took effect, with 1 repeats");
        assertThatThrownBy(() -> effects.verify(3, false)).hasMessageContainingAll("Of 3 events", "2 took effect");
    }

    @Test
    void rejectsAnInversionOnlyWhereOrderIsPromised() throws SQLException {
        insert(1, 3, 2);

        effects.verify(3, false);
        assertThatThrownBy(() -> effects.verify(3, true)).hasMessageContaining("after a later one");
    }

    @Test
    void countsTheRowsPerTransaction() throws SQLException {
        insert(1);
        database.execute("INSERT INTO effect (order_id, change, total) SELECT 'order-1', generate_series(2, 6), 1");

        assertThat(effects.perTransaction()).isEqualTo(3);
    }

    @Test
    void canGiveARowTheTimeOfItsCommit() throws SQLException {
        effects.stampAtCommit(true);
        insert(1);
        effects.stampAtCommit(false);
        assertThat(effects.microsByChange().get(0)).isPositive();

        insert(2, 1);
        assertThat(effects.microsByChange()).containsExactly(250_000L, 0L);
    }

    /** Effects of one aggregate, 250 ms apart. */
    private static void insert(int... changes) throws SQLException {
        effects.clear();
        for (int i = 0; i < changes.length; i++) {
            database.execute(
                    "INSERT INTO effect (order_id, change, total, at) VALUES ('order-1', %d, 1, to_timestamp(%d / 4.0))"
                            .formatted(changes[i], i));
        }
    }
}
