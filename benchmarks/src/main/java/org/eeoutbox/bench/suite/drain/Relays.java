package org.eeoutbox.bench.suite.drain;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.eeoutbox.bench.contenders.Lab;
import org.eeoutbox.bench.contenders.PayaraOutbox;
import org.eeoutbox.bench.contenders.Topic;
import org.eeoutbox.bench.contenders.Work;
import org.eeoutbox.bench.harness.Failures;
import org.eeoutbox.bench.harness.Table;
import org.jspecify.annotations.NullMarked;

/** The drain by four, two and one servers on one database. */
@NullMarked
public final class Relays {

    private static final int MAX_SERVERS = 4;

    private final Lab lab;
    private final PayaraOutbox first;
    private final Topic topic;
    private final Failures failures;

    public Relays(Lab lab, PayaraOutbox first, Topic topic, Failures failures) {
        this.lab = lab;
        this.first = first;
        this.topic = topic;
        this.failures = failures;
    }

    /** Starts the extra servers together and stops them step by step, so that each starts and warms up only once. */
    public void measure(Table table, Work work, int rounds) throws InterruptedException {
        List<PayaraOutbox> servers = new ArrayList<>(List.of(first));
        try {
            while (servers.size() < MAX_SERVERS) {
                servers.add(lab.relayBeside(first, "relay" + (servers.size() + 1)));
            }
            servers.forEach(PayaraOutbox::awaitReady);
            // Each server gets only its part of a backlog.
            drain(servers).warmUp(new Work(2 * work.events(), work.aggregates()), 2);
            for (int count = MAX_SERVERS; count >= 1; count /= 2) {
                shrink(servers, count);
                drain(servers).measure(table, work, rounds);
            }
        } finally {
            shrink(servers, 1);
        }
    }

    private Drain drain(List<PayaraOutbox> servers) {
        String name = servers.size() == 1 ? "1 relay" : servers.size() + " relays";
        return new Drain(Map.of(new RelayGroup(name, servers), topic), lab.broker(), failures);
    }

    private static void shrink(List<PayaraOutbox> servers, int count) {
        while (servers.size() > count) {
            servers.remove(servers.size() - 1).close();
        }
    }
}
