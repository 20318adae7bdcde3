package org.eeoutbox.tests.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;

/** Records what the consumers of a test have received, by aggregate. */
@NullMarked
@ApplicationScoped
public class Calls {

    private final Map<String, List<String>> calls = new ConcurrentHashMap<>();

    /** Returns how often this call has now been made. */
    int add(Object aggregate, String call) {
        List<String> all = calls.computeIfAbsent(aggregate.toString(), key -> new CopyOnWriteArrayList<>());
        all.add(call);
        return Collections.frequency(all, call);
    }

    List<String> of(Object aggregate) {
        return List.copyOf(calls.getOrDefault(aggregate.toString(), List.of()));
    }

    void expect(Object aggregate, String... expected) {
        await().pollInSameThread()
                .atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(of(aggregate)).containsExactly(expected));
    }
}
