package org.eeoutbox.relay.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.relay.engine.RelayFixture.SHARD;
import static org.eeoutbox.relay.engine.RelayFixture.eventually;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The analysis of a store's tables runs beside its polls and claims. */
@NullMarked
class AnalyzedStoresTest extends StoresFixture {

    private final List<Thread> analyses = new CopyOnWriteArrayList<>();

    private void hangInAnalysis(Tables store) {
        store.rows.analysis = () -> {
            analyses.add(Thread.currentThread());
            hang();
        };
    }

    @Test
    void aHangingAnalysisDelaysNoPollOrClaimAndEndsWithTheStop() {
        hangInAnalysis(first);
        start();
        stores.tick(true);
        eventually().until(() -> analyses.size() == 1);

        advance(ofSeconds(60));
        first.rows.append(SHARD, "a");
        stores.tick(true);
        eventually().until(first.rows::isEmpty);
        settle();
        assertThat(analyses).hasSize(1);

        stores.stop(grace);
        eventually().until(() -> !analyses.get(0).isAlive());
        stores.tick(true);
        eventually().until(() -> storeThreads() < 0);
        assertThat(analyses).hasSize(1);
    }

    @Test
    void storesAreAnalyzedOneAtATimeUnlessOneHangs() {
        List<Tables> tenants = list("tenant", 3);
        tenants.forEach(this::hangInAnalysis);
        start();
        eventually().until(() -> tenants.stream().allMatch(store -> store.is(State.AVAILABLE)));
        settle();
        assertThat(analyses).hasSize(1);

        pass(ofSeconds(10));

        assertThat(analyses).hasSize(2);
        tenants.forEach(store -> store.commit("a"));
        eventually().until(() -> tenants.stream().allMatch(store -> store.rows.isEmpty()));
    }
}
