package org.eeoutbox.relay.delivery.presence;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toUnmodifiableSet;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.relay.consumer.ConsumerLog;

/**
 * Applies the pauses that operators have set in the default store to a node's consumers. {@link HeartbeatPoll} reads them. While it
 * cannot, they stay as they were. Thread-safe.
 *
 * <p>A pause applies to all tenants and stores. A node that has started during an outage of the default store knows no
 * pauses. Scheduled events that come due during a pause are listed as waiting, and not as pending.
 *
 * <p>On a paused channel that does not park, {@code outbox-kafka} stays in its group. The RabbitMQ and JMS connectors
 * disconnect, because their brokers drop an unacked message after too many timeouts. The node stays ready, and unacked
 * messages come again after the pause, even if their calls had finished.
 */
public final class Pauses {

    private final List<Subscription> consumers;
    private final Consumer<Set<String>> beforeWaiting;
    private final BiConsumer<Subscription, Boolean> setPaused;
    private volatile Runnable onChange = () -> {};
    private volatile Set<String> applied = Set.of();
    private volatile Set<String> foreign = Set.of();

    /**
     * Reaches no database.
     *
     * @param beforeWaiting gets the channels that a pause is about to stop entirely, and may block for a moment
     */
    public Pauses(
            List<Subscription> consumers,
            Consumer<Set<String>> beforeWaiting,
            BiConsumer<Subscription, Boolean> setPaused) {
        this.consumers = consumers;
        this.beforeWaiting = beforeWaiting;
        this.setPaused = setPaused;
    }

    /** Sets what to run when a consumer has been paused or resumed. That runs on any thread, and must not block. */
    public void onChange(Runnable listener) {
        onChange = listener;
    }

    /** Takes the paused consumers of all applications. Called by one thread at a time. */
    void apply(Set<String> paused) {
        Set<String> aboutToWait = waiting(paused);
        aboutToWait.removeAll(waiting(applied));
        beforeWaiting.accept(aboutToWait);
        Set<String> before = applied;
        applied = consumers.stream()
                .map(Subscription::ownChannel)
                .filter(paused::contains)
                .collect(toUnmodifiableSet());
        Set<String> others = new HashSet<>(paused);
        for (Subscription own : consumers) {
            boolean wanted = paused.contains(own.ownChannel());
            others.remove(own.ownChannel());
            if (wanted != before.contains(own.ownChannel())) {
                setPaused.accept(own, wanted);
                String events = own.parks() ? "Its events are parked" : "The whole channel waits";
                (wanted ? ConsumerLog.PAUSED : ConsumerLog.RESUMED).log(null, own.consumer(), own.channel(), events);
            }
        }
        others.removeIf(name -> lookalikes(name).isEmpty());
        others.stream().filter(name -> !foreign.contains(name)).forEach(this::warnOfForeignPause);
        foreign = others;
        if (!applied.equals(before)) {
            onChange.run();
        }
    }

    /** Returns this node's consumers that may have replaced a paused one, because they have its channel or its name. */
    private List<Subscription> lookalikes(String paused) {
        return consumers.stream()
                .filter(own -> ParkingChannel.holds(paused, Optional.of(own.channel()), Optional.empty())
                        || ParkingChannel.holds(paused, Optional.empty(), Optional.of(own.consumer())))
                .toList();
    }

    private void warnOfForeignPause(String paused) {
        ParkingChannel absent = ParkingChannel.parse(paused).orElseThrow();
        String own = lookalikes(paused).stream()
                .map(each -> "'" + each.consumer() + "' of '" + each.channel() + "'")
                .collect(joining(", "));
        ConsumerLog.FOREIGN_PAUSE.log(null, absent.consumer(), absent.channel(), own);
    }

    /** Whether a similar consumer of another deployment is paused. */
    boolean hasForeignPause() {
        return !foreign.isEmpty();
    }

    public boolean isPaused(String channel, String consumer) {
        return stops(Parking.channel(channel, consumer));
    }

    /** Whether a pause keeps the relay from claiming a channel. */
    public boolean stops(String channel) {
        return among(applied).anyMatch(each -> each.stoppedByPause().contains(channel));
    }

    /** Returns the channels that a pause has stopped entirely. */
    public Set<String> waitingChannels() {
        return waiting(applied);
    }

    private Set<String> waiting(Set<String> paused) {
        return among(paused)
                .filter(each -> !each.parks())
                .map(Subscription::channel)
                .collect(toCollection(HashSet::new));
    }

    private Stream<Subscription> among(Set<String> paused) {
        return paused.isEmpty()
                ? Stream.empty()
                : consumers.stream().filter(each -> paused.contains(each.ownChannel()));
    }
}
