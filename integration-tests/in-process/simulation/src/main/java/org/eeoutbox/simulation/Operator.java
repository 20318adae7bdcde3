package org.eeoutbox.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.operations.Outcome;
import org.eeoutbox.operations.Repair;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Row;
import org.eeoutbox.simulation.oracle.Step;
import org.eeoutbox.simulation.oracle.Step.Kind;

/** Performs operations and records them. Many choices are not applicable, and are refused. Confined to the run's thread. */
final class Operator {

    private static final Intent WHY = Intent.because("simulation");

    /** Only the explanation names the id of a request to reprocess. */
    private static final Pattern REQUEST = Pattern.compile("The request is event (\\S+) ");

    private static final Comparator<Row> BY_NAME =
            Comparator.comparing((Row row) -> row.event().name()).thenComparing(Row::channel);

    private final World world;
    private final OutboxOperations operations;
    private final List<String> paused = new ArrayList<>();
    private final Map<Consumer, Step> pausedConsumers = new EnumMap<>(Consumer.class);

    Operator(World world) {
        this.world = world;
        this.operations = world.site().operations();
    }

    /** Prefers rows that have failed or are running, as an operator does. */
    Optional<Row> choose(Dice dice) {
        List<Row> rows = world.tables().unpublished().stream().sorted(BY_NAME).toList();
        List<Row> noticed =
                rows.stream().filter(row -> !row.errorKind().isEmpty()).toList();
        return dice.among(dice.chance(0.75) && !noticed.isEmpty() ? noticed : rows);
    }

    void republish(Row row) {
        world.tables().forget(row);
        perform(
                about(Kind.REPUBLISH, row),
                () -> operations.republish(row.id(), WHY).done());
    }

    void repair(Row row) {
        Repair repair = Repair.payload((row.event().name() + Calls.REPAIRED).getBytes(UTF_8));
        perform(
                about(Kind.REPAIR, row),
                () -> operations.repair(row.id(), repair, WHY).done());
    }

    void release(Row row) {
        perform(
                about(Kind.RELEASE, row),
                () -> operations.release(key(row), WHY).done());
    }

    void skip(Row row) {
        perform(
                about(Kind.SKIP, row),
                () -> operations.skip(key(row), row.id(), WHY).done());
    }

    void discard(Row row) {
        perform(
                about(Kind.DISCARD, row),
                () -> operations.discard(row.id(), WHY).done());
    }

    void erase(String aggregate) {
        AggregateKey key = new AggregateKey(Settings.CHANNEL, Producer.typeOf(aggregate), storedId(aggregate));
        recordResult(world.history().step(Kind.ERASE).aggregate(aggregate), () -> {
            Erasure erasure = operations.erase(key, true, WHY);
            if (erasure.done()) {
                return Step.Result.OK;
            }
            // It is incomplete if a copy was parked meanwhile, but has removed the older rows.
            return erasure.rows().isEmpty() ? Step.Result.FAILED : Step.Result.UNKNOWN;
        });
    }

    /** Replays what one aggregate has published on one channel, which may be that of a consumer's copies. */
    void replay(String channel, String aggregate) {
        EventCriteria criteria = EventCriteria.in(EventState.PUBLISHED)
                .channel(channel)
                .aggregateId(storedId(aggregate))
                .between(Instant.EPOCH, Instant.now().plusSeconds(60));
        perform(
                world.history().step(Kind.REPLAY).aggregate(aggregate).consumer(Tables.consumer(channel)),
                () -> operations.replay(criteria, WHY, progress -> {}).done() > 0);
    }

    /** Asks a consumer to process a published event or copy again, if it takes the type. */
    void reprocess(Dice dice, Set<Consumer> deployed) {
        dice.among(world.tables().published().stream().sorted(BY_NAME).toList())
                .ifPresent(row -> dice.among(deployed.stream()
                                .filter(consumer -> consumer.takes(row.event()))
                                .filter(consumer -> row.consumer() == null || row.consumer() == consumer)
                                .toList())
                        .ifPresent(consumer -> reprocess(row, consumer)));
    }

    private void reprocess(Row row, Consumer consumer) {
        Step step = world.history().step(Kind.REPROCESS).of(row.event()).consumer(consumer);
        perform(step, () -> {
            Outcome outcome = operations.reprocess(row.id(), Beans.nameOf(consumer), WHY);
            if (outcome.done()) {
                Matcher named = REQUEST.matcher(outcome.explanation());
                if (!named.find()) {
                    throw new IllegalStateException("No request is named in: " + outcome.explanation());
                }
                step.request(UUID.fromString(named.group(1)));
            }
            return outcome.done();
        });
    }

    void pauseOrResume(String channel) {
        if (paused.remove(channel)) {
            perform(
                    world.history().step(Kind.RESUME).note(channel),
                    () -> operations.resume(channel, WHY).done());
        } else {
            paused.add(channel);
            perform(
                    world.history().step(Kind.PAUSE).note(channel),
                    () -> operations.pause(channel, WHY).done());
        }
    }

    /** A node may still hold an earlier pause that it is about to drop, so it has to show that it calls the consumer first. */
    void pauseOrResume(Consumer consumer, Cluster cluster) {
        String name = Beans.nameOf(consumer);
        if (pausedConsumers.containsKey(consumer)) {
            resume(consumer);
        } else if (cluster.awaitPause(consumer, false)) {
            Step paused = world.history().step(Kind.CONSUMER_PAUSED).consumer(consumer);
            pausedConsumers.put(consumer, paused);
            perform(
                    world.history().step(Kind.PAUSE).consumer(consumer),
                    () -> operations.pauseConsumer(Settings.CHANNEL, name, WHY).done());
            if (cluster.awaitPause(consumer, true)) {
                paused.begin();
            }
        }
    }

    private void resume(Consumer consumer) {
        requireNonNull(pausedConsumers.remove(consumer)).end(Step.Result.OK);
        perform(
                world.history().step(Kind.RESUME).consumer(consumer),
                () -> operations
                        .resumeConsumer(Settings.CHANNEL, Beans.nameOf(consumer), WHY)
                        .done());
    }

    void resumeAll() {
        List.copyOf(pausedConsumers.keySet()).forEach(this::resume);
        List.copyOf(paused).forEach(this::pauseOrResume);
    }

    private Step about(Kind kind, Row row) {
        return world.history()
                .step(kind)
                .of(row.event())
                .consumer(row.consumer())
                .row(row.id())
                .request(row.request());
    }

    private AggregateKey key(Row row) {
        String aggregate = row.event().aggregate();
        return new AggregateKey(row.channel(), Producer.typeOf(aggregate), storedId(aggregate));
    }

    private String storedId(String aggregate) {
        return Aggregate.of(aggregate, world.settings()).storedId();
    }

    private void perform(Step step, BooleanSupplier operation) {
        recordResult(step, () -> operation.getAsBoolean() ? Step.Result.OK : Step.Result.FAILED);
    }

    private void recordResult(Step step, Supplier<Step.Result> operation) {
        step.begin();
        try {
            step.end(operation.get());
        } catch (OutboxStoreException e) {
            // A deadlock, for example.
            step.end(Step.Result.UNKNOWN);
            world.history().note(e.toString());
        }
    }
}
