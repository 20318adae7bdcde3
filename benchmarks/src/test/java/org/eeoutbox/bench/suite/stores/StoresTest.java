package org.eeoutbox.bench.suite.stores;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.bench.harness.Table;
import org.junit.jupiter.api.Test;

class StoresTest {

    @Test
    void idleStoresThatCostLittleMeetTheTargets() {
        assertThat(targets(900, 102, 29, 8))
                .containsSubsequence(
                        "200 / 20 stores | 0.90 | at least 0.8 | met",
                        "0.01 | at most 0.05 | met",
                        "0.05 | at most 0.05 | met",
                        "5.00 | at most 20 | met");
    }

    @Test
    void aThreadAndAConnectionPerStoreAndWaitingForAPollMissThem() {
        assertThat(targets(700, 280, 200, 503))
                .containsSubsequence(
                        "0.70 | at least 0.8 | missed",
                        "1.00 | at most 0.05 | missed",
                        "1.00 | at most 0.05 | missed",
                        "500.00 | at most 20 | missed");
    }

    /** Compares with 1,000 events a second, 100 threads and 20 connections at 20 stores, and 3 ms in a busy store. */
    private static String targets(double rate, double threads, double connections, double idleMillis) {
        Table load = new Table("", "");
        add(load, "20", 1_000, 100, 20);
        add(load, "200", rate, threads, connections);
        Table latency = new Table("", "");
        latency.add(StoresLatency.BUSY_ROW, StoresLatency.P50, 3);
        latency.add(StoresLatency.IDLE_ROW, StoresLatency.P50, idleMillis);
        return Stores.targets(load, latency, 20, 200);
    }

    private static void add(Table load, String row, double rate, double threads, double connections) {
        load.add(row, StoresLoad.RATE, rate);
        load.add(row, StoresLoad.THREADS, threads);
        load.add(row, StoresLoad.CONNECTIONS, connections);
    }
}
