package org.eeoutbox.tests.payara.awaiting;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.PermanentFailureException;

/** Consumers on every kind of channel. The beginning of an aggregate's id says how the carrier treats it. */
@ApplicationScoped
public class Depot {
    static final List<String> EFFECTS = new CopyOnWriteArrayList<>();
    static final Set<String> REPAIRED = ConcurrentHashMap.newKeySet();
    static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();

    @Inject
    Outbox outbox;

    static OutboxMessage.Builder parcel(String channel, String id) {
        return OutboxMessage.about("parcel", id).channel(channel).type("sent").json("{}");
    }

    @Transactional
    public void send(String channel, String... ids) {
        for (String id : ids) {
            outbox.append(parcel(channel, id).build());
        }
    }

    @Transactional
    public void schedule(String id, Duration delay) {
        outbox.append(parcel("local", id)
                .unordered()
                .availableAt(Instant.now().plus(delay))
                .build());
    }

    @Incoming("local")
    @Incoming("batched")
    @Incoming("kafka")
    @Incoming("unparked")
    @Incoming("renamed-in")
    @Incoming("astray")
    @Idempotent("carrier")
    public void carry(String json, EventMetadata event) throws InterruptedException {
        String id = event.aggregateId().orElseThrow();
        GATES.getOrDefault(id, new CountDownLatch(0)).await();
        if (id.startsWith("broken") && !REPAIRED.contains(id)) {
            throw new IllegalStateException("No van");
        }
        if (id.startsWith("refused")) {
            throw new PermanentFailureException("No address");
        }
        if (id.startsWith("forward ")) {
            outbox.append(parcel("kafka", id.substring("forward ".length())).build());
        }
        EFFECTS.add("carried " + id);
    }

    @Incoming("local")
    @Incoming("batched")
    @Incoming("kafka")
    @Incoming("unparked")
    @Incoming("renamed-in")
    @Idempotent("tracker")
    public void track(String json, EventMetadata event) {
        EFFECTS.add("tracked " + event.aggregateId().orElseThrow());
    }
}
