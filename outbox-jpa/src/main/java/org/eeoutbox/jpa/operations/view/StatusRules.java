package org.eeoutbox.jpa.operations.view;

import static org.eeoutbox.jpa.operations.view.Severity.CHANNEL_LAGGING;
import static org.eeoutbox.jpa.operations.view.Severity.CONSUMER_DEGRADED;
import static org.eeoutbox.jpa.operations.view.Severity.DEGRADED;
import static org.eeoutbox.jpa.operations.view.Severity.LAGGING;
import static org.eeoutbox.jpa.operations.view.Severity.NO_RELAY;
import static org.eeoutbox.jpa.operations.view.Severity.OK;
import static org.eeoutbox.jpa.operations.view.Severity.ON_HOLD;
import static org.eeoutbox.jpa.operations.view.Severity.READ_EXTERNALLY;
import static org.eeoutbox.jpa.operations.view.Severity.REPORTED_DEGRADED;
import static org.eeoutbox.jpa.operations.view.Severity.REPORTED_LAGGING;
import static org.eeoutbox.jpa.operations.view.Severity.REPORTED_UNSERVED;
import static org.eeoutbox.jpa.operations.view.Severity.STRANDED;
import static org.eeoutbox.jpa.operations.view.Severity.UNKNOWN;
import static org.eeoutbox.jpa.operations.view.StatusRule.when;
import static org.eeoutbox.jpa.operations.view.StatusRule.whenEvents;
import static org.eeoutbox.jpa.operations.view.StatusRule.whenWaiting;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.eeoutbox.jpa.store.backlog.RequestedWaits;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.spi.OutboxStore.Failed;

/**
 * The table that turns a row's facts into its cause, state and advice. The first rule that applies gives the cause and the advice.
 * The gravest one gives the state, so that a row with an open circuit breaker is also lagging once its events are late.
 */
final class StatusRules {

    private static final List<StatusRule> RULES = List.of(
            when(row -> row.own().unclaimed() == State.UNSERVED).then(Cause.UNSERVED, NO_RELAY, StatusAdvice::unserved),
            when(row -> row.own().catchUp() != null)
                    .then(Cause.PAUSED, ON_HOLD, StatusAdvice::catchingUp, StatusCommands::finishCatchUp),
            when(row -> row.own().unclaimed() == State.PAUSED).then(Cause.PAUSED, ON_HOLD, StatusAdvice::paused),
            when(row -> row.own().unclaimed() == State.EXTERNAL)
                    .then(Cause.EXTERNAL, READ_EXTERNALLY, StatusAdvice::external),

            // Events do not reach the consumer.
            when(row -> row.reported().destinationsDiffer())
                    .then(
                            Cause.DESTINATIONS_DIFFER,
                            REPORTED_DEGRADED,
                            StatusAdvice::destinationsDiffer,
                            StatusCommands::replayLater),
            when(row -> row.reported().missing() != null)
                    .then(Cause.NOT_RUNNING, REPORTED_UNSERVED, StatusAdvice::notRunning, StatusCommands::forget),
            when(row -> (row.own().isLate() || row.own().holdsEventsBack()) && row.isOfAbsentConsumer())
                    .then(Cause.CONSUMER_REMOVED, STRANDED, StatusAdvice::stranded, StatusCommands::discardAll),
            when(row -> row.own().calls().stopped() != null)
                    .then(Cause.CONSUMER_STOPPED, DEGRADED, StatusAdvice::stopped),
            when(row -> row.reported().notReceiving().isPresent())
                    .then(Cause.NOT_RECEIVING, REPORTED_DEGRADED, StatusAdvice::notReceiving),
            when(row -> row.reported().foreignPartitions() != null)
                    .then(Cause.GROUP_SHARED, REPORTED_DEGRADED, StatusAdvice::groupShared),
            when(row -> row.sharedName().isPresent())
                    .then(Cause.NAME_SHARED, REPORTED_DEGRADED, StatusAdvice::nameShared),
            // These would explain a backlog.
            when(row -> row.failingPublisher().isPresent())
                    .then(Cause.PUBLISHING_FAILS, REPORTED_DEGRADED, StatusAdvice::publishingFails),
            whenEvents(ChannelFacts::timingOut).then(Cause.CALLS_HANG, DEGRADED, StatusAdvice::hang),
            when(row -> row.own().callsHang()).then(Cause.CALLS_HANG, DEGRADED, StatusAdvice::hang),
            whenEvents(ChannelFacts::failedByTables).then(Cause.TABLES_FAIL, DEGRADED, StatusAdvice::tablesFail),
            whenEvents(ChannelFacts::afterGap)
                    .then(Cause.ORDER_GAP, DEGRADED, StatusAdvice::gap, StatusCommands::closeGap),
            whenWaiting(RequestedWaits.CIRCUIT_OPEN)
                    .then(Cause.CIRCUIT_OPEN, DEGRADED, StatusAdvice::circuitOpen, StatusCommands::retry),
            when(row -> row.reported().isStalled()).then(Cause.STALLED, REPORTED_DEGRADED, StatusAdvice::stalled),

            // A backlog of over a minute matters more than single events.
            when(row -> row.own().isLate() && row.own().hasBacklog())
                    .then(Cause.BACKLOG, LAGGING, StatusAdvice::backlog, StatusCommands::retry),
            when(row -> row.reported().isBehind())
                    .then(Cause.BROKER_BACKLOG, REPORTED_LAGGING, StatusAdvice::brokerBacklog, StatusCommands::retry),
            whenEvents(own -> own.waits().failing())
                    .then(Cause.KEEPS_FAILING, DEGRADED, StatusAdvice::keepsFailing, StatusCommands::retry),
            whenEvents(own -> own.awaitingVersion(/* late= */ true))
                    .then(Cause.UNKNOWN_TYPE, DEGRADED, StatusAdvice::awaitsVersion),
            whenEvents(own -> own.awaitingVersion(/* late= */ false))
                    .then(Cause.UNKNOWN_TYPE, OK, StatusAdvice::awaitsVersion),
            whenEvents(own -> own.typeIsServed() ? null : own.waiting(Failed.UNKNOWN_TYPE))
                    .then(Cause.UNKNOWN_TYPE, DEGRADED, StatusAdvice::unknownType, StatusCommands::discardType),
            whenWaiting(Failed.WRONG_STORE).then(Cause.WRONG_STORE, DEGRADED, StatusAdvice::wrongStore),
            when(row -> row.own().hasOnlyBacklog() && !row.isOfAbsentConsumer())
                    .then(Cause.BACKLOG, OK, StatusAdvice::backlog, StatusCommands::retry),
            whenWaiting("newer-format").then(Cause.NEWER_FORMAT, OK, StatusAdvice::newerFormat),
            whenEvents(ChannelFacts::requestedWaits).then(Cause.REQUESTED_WAIT, OK, StatusAdvice::requestedWait),
            whenEvents(ChannelFacts::quarantine)
                    .then(Cause.QUARANTINED, DEGRADED, StatusAdvice::quarantined, StatusCommands::retry),
            whenWaiting("not-rolled-out").then(Cause.NOT_ROLLED_OUT, OK, StatusAdvice::notRolledOut),
            whenEvents(own -> own.waits().commonestFailure())
                    .then(Cause.RETRYING, OK, StatusAdvice::retrying, StatusCommands::retry),
            when(row -> row.own().isLate()).then(Cause.RETRYING, LAGGING, StatusAdvice::blocked),
            when(row -> row.own().holdsEventsBack() && !row.own().onlyAwaitsVersion())
                    .then(Cause.RETRYING, DEGRADED, StatusAdvice::blocked),

            // The row's unpublished events are sound.
            when(row -> !row.own().toReplay().isEmpty())
                    .then(Cause.REPLAY_NEEDED, REPORTED_DEGRADED, StatusAdvice::replayNeeded, StatusCommands::replay),
            when(StatusRow::hasLateSource).then(Cause.SEE_CHANNEL, CHANNEL_LAGGING, StatusAdvice::seeChannel),
            when(StatusRow::hasTroubledSource).then(Cause.SEE_CHANNEL, OK, StatusAdvice::seeChannel),
            when(row -> row.own().waiting(Failed.RUNNING) != null).then(Cause.SLOW_CALL, OK, StatusAdvice::slowCall),
            when(row -> row.bypassedConsumer().isPresent()).then(Cause.PAUSE_BYPASSED, OK, StatusAdvice::pauseBypassed),
            when(row -> !row.troubledConsumers().isEmpty())
                    .then(Cause.SEE_CONSUMER, CONSUMER_DEGRADED, StatusAdvice::seeConsumers),
            when(row -> row.isOfAbsentConsumer() && row.own().oldest() != null)
                    .then(Cause.NONE, OK, StatusAdvice::awaitsNode),
            when(row -> row.isOfAbsentConsumer() && row.all().hasTenantStores())
                    .then(Cause.NONE, OK, StatusAdvice::removedWithTenants, StatusCommands::discardInTenantStores),
            when(row -> row.lacksEvidence() && !row.wasRemoved()).then(Cause.NONE, UNKNOWN, StatusAdvice::unknown),
            when(StatusRow::lacksEvidence).then(Cause.NONE, OK, StatusAdvice::removed),
            when(row -> true).then(Cause.NONE, OK, StatusAdvice::healthy));

    /** The first rule that applies to a row, and the gravest severity of all that do. */
    record Verdict(StatusRule rule, Severity severity) {

        /** People see a consumer without a node as unserved, whatever has become of its events. */
        String shownState() {
            return rule.severity() == REPORTED_UNSERVED ? REPORTED_UNSERVED.shown : severity.shown;
        }
    }

    private StatusRules() {}

    static Verdict judge(StatusRow row) {
        List<StatusRule> applying =
                RULES.stream().filter(rule -> rule.condition().test(row)).toList();
        return new Verdict(
                applying.get(0),
                Collections.min(applying, Comparator.comparing(StatusRule::severity))
                        .severity());
    }
}
