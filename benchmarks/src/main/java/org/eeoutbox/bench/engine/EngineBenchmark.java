package org.eeoutbox.bench.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.relay.engine.BrokerDestination;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.spi.FailureClassifier.Trouble;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * How long the engine takes for an event when neither the store nor the channel takes any time. After a build:
 *
 * <pre>
 * cd benchmarks/target &amp;&amp; java -cp "classes:$(&lt;classpath)" org.openjdk.jmh.Main
 * </pre>
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(3)
public class EngineBenchmark {

    private static final String CHANNEL = "orders";
    private static final int SHARDS = 8;
    private static final int EVENTS = 80_000;

    /** In how many chains the events leave. */
    @Param({"20", "1000"})
    public int aggregates;

    /** The threads of the relay. */
    @Param({"1", "4"})
    public int workers;

    private MemoryStore store;
    private ExecutorService broker;
    private Relay relay;

    /** Starts a relay that has nothing to do yet. */
    @Setup(Level.Trial)
    public void start() {
        store = new MemoryStore(CHANNEL, SHARDS, EVENTS, aggregates);
        broker = Executors.newSingleThreadExecutor();
        // Answers come on another thread, as those of a broker's client do.
        BrokerDestination publisher = event -> CompletableFuture.runAsync(() -> {}, broker);
        relay = new Relay(store, Destinations.all(publisher), Set.of(CHANNEL), config(), runtime());
        relay.start();
    }

    private RelayConfig config() {
        Duration longest = Duration.ofMinutes(1);
        RelayConfig.Retry retry = new RelayConfig.Retry(10, Duration.ofSeconds(1), longest);
        Duration delay = Duration.ofMillis(100);
        return new RelayConfig(500, 8 << 20, longest, longest, delay, longest, workers, retry, Map.of());
    }

    private static RelayRuntime runtime() {
        return new RelayRuntime(Thread::new, System::nanoTime, () -> 0.5, (event, cause) -> Trouble.CHANNEL, List.of());
    }

    /**
     * Sends and settles all events.
     *
     * @throws InterruptedException if the benchmark is ended
     */
    @Benchmark
    @OperationsPerInvocation(EVENTS)
    public void drain() throws InterruptedException {
        relay.wake(store.refill());
        store.awaitEmpty();
    }

    /** Stops the relay. */
    @TearDown(Level.Trial)
    public void stop() {
        relay.stop(Duration.ofSeconds(1));
        broker.shutdown();
    }
}
