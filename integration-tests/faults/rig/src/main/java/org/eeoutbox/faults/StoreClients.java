package org.eeoutbox.faults;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eeoutbox.lab.Http;
import org.jspecify.annotations.NullMarked;

/**
 * Posts entries to accounts whose ids are the same in every tenant. Each client keeps to one tenant and one node, so
 * that a hanging store or node holds up no other client. They record nothing: the databases know what has committed.
 */
@NullMarked
final class StoreClients {

    private static final int ACCOUNTS = 12;
    private static final int ROLLBACK_EVERY = 20;
    private static final int FLAKY_EVERY = 12;

    private final HttpClient http = Http.client();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final String run;
    private final Duration interval;
    private volatile boolean stopped;

    /** Starts the clients, which together ask for {@code rate} transactions a second. */
    StoreClients(List<URI> nodes, List<String> tenants, String run, long seed, int rate) {
        this.run = run;
        interval = Duration.ofSeconds((long) nodes.size() * tenants.size()).dividedBy(rate);
        SplittableRandom seeds = new SplittableRandom(seed);
        for (String tenant : tenants) {
            for (URI node : nodes) {
                SplittableRandom random = seeds.split();
                threads.execute(() -> write(node, tenant, random));
            }
        }
        threads.shutdown();
    }

    void stop() throws InterruptedException {
        stopped = true;
        if (!threads.awaitTermination(1, TimeUnit.MINUTES)) {
            throw new IllegalStateException("The clients did not stop");
        }
    }

    private void write(URI node, String tenant, SplittableRandom random) {
        try {
            for (int i = 0; !stopped; i++) {
                long next = System.nanoTime() + interval.toNanos();
                post(URI.create(node + "?tenant=" + tenant
                        + "&account=" + run + "a" + random.nextInt(ACCOUNTS)
                        + "&key=" + run + tenant + "-" + node.getPort() + "-" + i
                        + "&flaky=" + (i % FLAKY_EVERY == 0)
                        + "&roll-back=" + (random.nextInt(ROLLBACK_EVERY) == 0)));
                TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void post(URI entry) throws InterruptedException {
        try {
            http.send(
                    HttpRequest.newBuilder(entry)
                            .timeout(Duration.ofSeconds(15))
                            .POST(BodyPublishers.noBody())
                            .build(),
                    BodyHandlers.discarding());
        } catch (IOException nodeIsDown) {
            // The next entry has another key.
        }
    }
}
