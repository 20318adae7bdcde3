package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Effect;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.History;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Step;

/** An application that gets releases: its settings, its events and their effects. Only the run's thread produces events. */
final class ReleaseShop {

    final History history = new History();
    final Site site;
    final Tables tables;
    final Broker broker;
    final boolean local;
    private final long seed;
    private final int batchSize;
    private final boolean callsOverlap;
    private final double failureRate;
    private final List<Event> produced = new ArrayList<>();
    private final Map<String, Long> sequences = new HashMap<>();
    private final Set<String> called = ConcurrentHashMap.newKeySet();

    /** Creates the shop of a seed. Of each three rounds of twelve seeds, the second has the default of one call at a time. */
    ReleaseShop(long seed, Site site) {
        this(seed, site, seed / Deployments.SEEDS_EACH % 2 == 0, seed / Deployments.SEEDS_EACH / 4 % 3 != 1);
    }

    ReleaseShop(long seed, Site site, boolean local, boolean callsOverlap) {
        this.seed = seed;
        this.site = site;
        this.local = local;
        this.callsOverlap = callsOverlap;
        batchSize = seed / Deployments.SEEDS_EACH % 4 < 2 ? 1 : 10;
        Dice dice = new Dice(seed, "shop");
        failureRate = dice.of(0.0, 0.05);
        tables = new Tables(site.source(), history);
        broker = new Broker(
                history, new Broker.Connector(/* hasOffsets= */ true, dice.chance(0.7), /* nackStops= */ false));
    }

    /** Starts a node of the shop, or of the worker, which is another application on the same tables. */
    ReleaseNode start(String name, Set<ReleasedMethod> methods, boolean worker) {
        Map<String, String> settings = Map.of(
                "outbox.source",
                worker ? "/worker" : "/shop",
                "outbox.attempts.min-delay",
                "2ms",
                "outbox.attempts.max-delay",
                "40ms",
                Settings.CONSUMER + "batch-size",
                Integer.toString(batchSize));
        Application application = application(
                methods.stream().<Class<?>>map(method -> method.bean).toList(), settings);
        return new ReleaseNode(
                name, application, this, (consumer, payload) -> call(name, consumer, payload), System::nanoTime);
    }

    /** Deploys some beans on the shop's channel, unless they are deployed with these settings. */
    Application application(List<Class<?>> own, Map<String, String> settings) {
        Map<String, String> config = new HashMap<>(Settings.COMMON);
        config.putAll(settings);
        if (callsOverlap) {
            config.put(Settings.CONSUMER + "concurrency", "4");
        }
        List<Class<?>> beans = new ArrayList<>(own);
        if (local) {
            config.put("outbox.channels", Settings.CHANNEL);
            beans.add(Beans.FiresRefunds.class);
        } else {
            config.put(Settings.INCOMING + "connector", "smallrye-kafka");
            config.put(Settings.INCOMING + "group.id", "shop");
        }
        return site.application(config, beans);
    }

    /** Produces a few events that can share a claim or a batch. */
    void produce(Dice dice) {
        broker.together(() -> {
            for (int left = dice.between(1, 5); left > 0; left--) {
                produce(dice.of("a", "b", "c"), dice.of(Event.PLACED, Event.REFUNDED));
            }
        });
    }

    void produce(String aggregate, String type) {
        long sequence = sequences.merge(aggregate, 1L, Long::sum);
        var event = new Event(
                aggregate + sequence,
                UUID.randomUUID().toString(),
                aggregate,
                "",
                type,
                Event.Origin.ORDERED,
                sequence);
        tables.register(event);
        produced.add(event);
        history.step(Step.Kind.PRODUCE).of(event).note(type).begin();
        if (local) {
            site.append(
                    event.tenant(),
                    OutboxMessage.about(Producer.AGGREGATE_TYPE, aggregate)
                            .channel(Settings.CHANNEL)
                            .type(type)
                            .contentType("text/plain")
                            .payload(event.name().getBytes(UTF_8))
                            .build());
        } else {
            Instant now = Instant.now();
            broker.append(new Stored(event, new Aggregate(event.tenant(), aggregate), now, now));
        }
    }

    List<Event> produced() {
        return List.copyOf(produced);
    }

    /** The events that have left the channel, whether or not they have parked copies. */
    List<Event> acked() {
        if (!local) {
            return produced.stream().filter(history::isDelivered).toList();
        }
        return tables.published().stream()
                .filter(row -> row.consumer() == null)
                .map(Row::event)
                .toList();
    }

    /** Stores an effect. A consumer's first call with an event may fail instead. */
    private void call(String node, Consumer consumer, String payload) {
        Event event = tables.event(payload);
        Step step = history.step(Step.Kind.CALL)
                .on(node)
                .of(event)
                .consumer(consumer)
                .begin();
        String call = consumer + " " + event;
        if (called.add(call) && new Dice(seed, call).chance(failureRate)) {
            step.end(Step.Result.FAILED);
            throw new IllegalStateException("The first call fails.");
        }
        tables.insert(new Effect(consumer, event, history.tick()));
        step.end(Step.Result.OK);
    }

    @Override
    public String toString() {
        return "source=" + (local ? "local" : "broker") + " batch-size=" + batchSize
                + (callsOverlap ? " concurrency=4" : "");
    }
}
