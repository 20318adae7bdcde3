package org.eeoutbox.bench.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import org.eeoutbox.bench.kit.Pacer.Pace;
import org.junit.jupiter.api.Test;

class PacerTest {

    @Test
    void runsEachTransactionOnceAndNotBeforeItsTime() throws Exception {
        Map<Integer, Long> runs = new ConcurrentHashMap<>();
        Collection<Integer> transactions = new ConcurrentLinkedQueue<>();
        long begin = System.nanoTime();

        String committed = Pacer.run(Thread::new, new Pace(100, 20, 200, 3), events -> {
            long now = System.nanoTime() - begin;
            events.forEach(event -> {
                runs.put(Payloads.number(event.payload().getBytes(StandardCharsets.UTF_8)), now);
            });
            transactions.add(events.size());
        });

        assertThat(committed.split("\n")).hasSize(20).allMatch(line -> Long.parseLong(line) > 0);
        assertThat(transactions).containsExactlyInAnyOrder(3, 3, 3, 3, 3, 3, 2);
        assertThat(runs).hasSize(20);
        assertThat(runs)
                .allSatisfy(
                        (number, nanos) -> assertThat(nanos).isGreaterThanOrEqualTo((number - 100) / 3 * 15_000_000L));
    }

    @Test
    void tellsWhatFailed() {
        assertThatThrownBy(() -> Pacer.run(Thread::new, new Pace(0, 1, 1, 1), events -> {
                    throw new IllegalStateException("no database");
                }))
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseMessage("no database");
    }
}
