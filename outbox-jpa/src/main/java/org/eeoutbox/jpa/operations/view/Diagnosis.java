package org.eeoutbox.jpa.operations.view;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eeoutbox.OutboxOrderException;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.jpa.store.copies.SubscriptionTable.Row;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.Nullable;

/**
 * Decides the one {@link Cause} of a row, which {@link DiagnosisText} words. A consumer's row has only its parked events, so it is
 * empty while the consumer waits behind its channel's backlog. It then refers to the channel's row.
 *
 * @param all the facts of every row, by name
 * @param consumers those that nodes have reported
 */
record Diagnosis(ChannelFacts own, Map<String, ChannelFacts> all, List<Row> consumers) {

    /** The default of {@code slow-after}. */
    private static final int SLOW_SECONDS = 5;

    Cause cause() {
        return Arrays.stream(Cause.values()).filter(this::applies).findFirst().orElseThrow();
    }

    private boolean applies(Cause cause) {
        State state = own.stateOfEvents();
        // It is too early to tell whether such a call hangs, or is merely slow.
        boolean undecided = state == State.OK && own.calls().elapsed().toSeconds() >= SLOW_SECONDS;
        return switch (cause) {
            case UNSERVED -> state == State.UNSERVED;
            case PAUSED -> state == State.PAUSED;
            case EXTERNAL -> state == State.EXTERNAL;
            case CONSUMER_STOPPED -> own.calls().stopped() != null;
            case DESTINATIONS_DIFFER -> own.reported().destinations().size() > 1;
            case NOT_RUNNING -> own.reported().missing() != null;
            case CONSUMER_REMOVED -> state == State.LAGGING && isOfAbsentConsumer();
            case NOT_RECEIVING -> own.reported().notReceiving().isPresent();
            case STALLED -> own.reported().isStalled();
            case BROKER_BACKLOG -> own.reported().isBehind();
            case CALLS_HANG -> own.callsHang();
            case BACKLOG -> own.hasBacklog() && !undecided && !isOfAbsentConsumer();
            case REQUESTED_WAIT -> events(cause) != null && (state == State.LAGGING || own.quarantine() == null);
            case RETRYING -> events(cause) != null || state != State.OK;
            case SEE_CHANNEL ->
                source().filter(channel -> channel.isBehind() || isTroubled(channel))
                        .isPresent();
            case SLOW_CALL -> own.waiting(Failed.RUNNING) != null;
            case PAUSE_BYPASSED -> bypassedConsumer().isPresent();
            case SEE_CONSUMER -> !troubledConsumers().isEmpty();
            case NONE -> true;
            default -> events(cause) != null;
        };
    }

    /** Whether this is the row of a consumer that the running release lacks. */
    boolean isOfAbsentConsumer() {
        return parkedFor().isPresent() && own.reported().isRemoved();
    }

    /** The events that show a cause; null if there are none, or if the cause is not about particular events. */
    @Nullable
    Events events(Cause cause) {
        return switch (cause) {
            case CALLS_HANG -> own.timingOut();
            case TABLES_FAIL -> own.failedByTables();
            case ORDER_GAP -> parkedFor().isPresent() ? gap() : null;
            case CIRCUIT_OPEN -> own.waiting(RequestedWaits.CIRCUIT_OPEN);
            case KEEPS_FAILING -> own.waits().failing();
            case UNKNOWN_TYPE -> own.waiting(Failed.UNKNOWN_TYPE);
            case WRONG_STORE -> own.waiting(Failed.WRONG_STORE);
            case NEWER_FORMAT -> own.waiting("newer-format");
            case REQUESTED_WAIT -> own.waiting(Failed.RETRY_AFTER);
            case QUARANTINED -> own.quarantine();
            case NOT_ROLLED_OUT -> own.waiting("not-rolled-out");
            case RETRYING -> own.waits().commonestFailure();
            default -> null;
        };
    }

    /** Gaps in several aggregates open the circuit breaker, so its events may be waiting for a predecessor too. */
    private @Nullable Events gap() {
        Events events = own.waiting(RequestedWaits.CIRCUIT_OPEN);
        if (events == null) {
            events = own.waiting(OutboxOrderException.class.getSimpleName());
        }
        if (events == null
                && own.stateOfEvents() == State.DEGRADED
                && own.waits().failing() == null) {
            events = own.quarantine();
        }
        return events != null
                        && ReleasedSentences.missingSequence(events.failure().error())
                                .isPresent()
                ? events
                : null;
    }

    State state() {
        boolean starved = source().filter(channel -> channel.age().compareTo(OverviewQuery.MAX_LAG) > 0)
                .isPresent();
        return own.state() == State.OK && starved ? State.LAGGING : own.state();
    }

    /** The state that people see. A channel's includes its consumers', and {@code ok} needs evidence. */
    String shownState() {
        State state = state() == State.OK && !troubledConsumers().isEmpty() ? State.DEGRADED : state();
        if (cause() == Cause.NOT_RUNNING || cause() == Cause.CONSUMER_REMOVED) {
            state = State.UNSERVED;
        }
        return state == State.OK && lacksEvidence() ? "unknown" : state.name().toLowerCase(Locale.ROOT);
    }

    /** Whether this is a broker's consumer that no node is known to feed. The tables show a local consumer's backlog. */
    boolean lacksEvidence() {
        return subscription().filter(row -> !row.subscription().local()).isPresent()
                && own.reported().nodesWith(Reception.RECEIVING).isEmpty()
                && own.reported().nodesWith(Reception.LOCAL).isEmpty();
    }

    /** The channel and the consumer of a row of parked events. The row's name may be shortened, so reported names come first. */
    Optional<ParkingChannel> parkedFor() {
        return subscription()
                .map(row -> new ParkingChannel(
                        row.subscription().channel(), row.subscription().consumer()))
                .or(() -> ParkingChannel.parse(own.name()));
    }

    Optional<Row> subscription() {
        return consumers.stream()
                .filter(row -> row.subscription().ownChannel().equals(own.name()))
                .findFirst();
    }

    /** The channel from which a running consumer gets its events, if these tables publish it. */
    Optional<ChannelFacts> source() {
        boolean gone = subscription().filter(row -> !row.running()).isPresent();
        return gone ? Optional.empty() : parkedFor().map(parked -> all.get(parked.channel()));
    }

    List<Row> ownConsumers() {
        return consumers.stream()
                .filter(row -> row.subscription().channel().equals(own.name()))
                .toList();
    }

    Optional<Row> bypassedConsumer() {
        return ownConsumers().stream()
                .filter(row -> row.bypassed() && row.pause().isPresent())
                .findFirst();
    }

    List<String> troubledConsumers() {
        return all.values().stream()
                .filter(other -> ParkingChannel.isOf(other.name(), own.name()) && isTroubled(other))
                .flatMap(other -> new Diagnosis(other, all, consumers).parkedFor().stream())
                .filter(parked -> parked.channel().equals(own.name()))
                .map(ParkingChannel::consumer)
                .toList();
    }

    private static boolean isTroubled(ChannelFacts row) {
        return row.state() != State.OK && row.state() != State.EXTERNAL;
    }
}
