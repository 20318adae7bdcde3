package org.eeoutbox.faults.relays;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Claims that wait for seconds, under the idle-transaction timeout of the default hold. */
class SlowBrokerIT extends RelaysFixture {
    @BeforeAll
    static void startDatabase() {
        Postgres postgres = Postgres.builder().fsync(false).start();
        use(postgres, postgres.dataSource());
    }

    @Test
    void threeNodesSendEachEventOnceAndKeepTheirSessions() throws SQLException {
        RelayConfig config = new RelayConfig(
                500,
                1 << 20,
                Duration.ofSeconds(5),
                CONFIG.sendTimeout(),
                CONFIG.minDelay(),
                CONFIG.maxDelay(),
                2,
                CONFIG.retry(),
                Map.of());
        List<Throwable> failures = new CopyOnWriteArrayList<>();
        RelayListener listener = new RelayListener() {
            @Override
            public void storeFailed(Throwable cause) {
                failures.add(cause);
            }
        };
        for (int i = 0; i < 3; i++) {
            relay("node-" + i, database(), System::nanoTime, config, listener).start();
        }
        store("warm-up", SHARDS, 1);
        drained();
        topic.answerAfter(3_000);

        store(25, 4);
        drained();

        assertThat(topic.ids().size() - SHARDS).isEqualTo(100);
        assertThat(topic.isInOrder()).isTrue();
        assertThat(failures).isEmpty();
    }
}
