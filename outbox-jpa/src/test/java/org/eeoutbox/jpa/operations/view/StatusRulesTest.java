package org.eeoutbox.jpa.operations.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.Bottleneck;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ConsumerReport.Calls;
import org.eeoutbox.internal.report.ConsumerReport.Intake;
import org.eeoutbox.internal.report.ConsumerReport.LongCall;
import org.eeoutbox.internal.report.ConsumerReport.PartitionShare;
import org.eeoutbox.internal.report.DescribedConsumer;
import org.eeoutbox.internal.report.FailureSummary;
import org.eeoutbox.internal.report.NodeDescription;
import org.eeoutbox.internal.report.NodeDirectory;
import org.eeoutbox.internal.report.NodeReport;
import org.eeoutbox.internal.report.Reception;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.jpa.operations.audit.ReleasedSentences;
import org.eeoutbox.jpa.operations.view.ChannelWaits.Events;
import org.eeoutbox.jpa.store.presence.NodeReports.OnNode;
import org.eeoutbox.jpa.store.presence.ReportedNode;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.jpa.store.presence.WrongDestination;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.ChannelStatus.State;
import org.eeoutbox.operations.ConsumerPause;
import org.eeoutbox.operations.Count;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.EventState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StatusRulesTest {

    private static final String CHANNEL = "orders";
    private static final String CONSUMER = "orders@billing";
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");
    private static final Duration LATE = Duration.ofMinutes(5);

    /** The row, its facts, its cause, and the state that people see. A fact in brackets belongs to the other row. */
    private static final String TABLE = """
            channel  | healthy                        | NONE                | ok
            consumer | healthy                        | NONE                | ok
            channel  | UNSERVED, late                 | UNSERVED            | unserved
            channel  | PAUSED, late                   | PAUSED              | paused
            channel  | EXTERNAL, late                 | EXTERNAL            | external
            consumer | shared name                    | NAME_SHARED         | degraded
            channel  | unknown-type, served           | UNKNOWN_TYPE        | degraded
            channel  | two destinations               | DESTINATIONS_DIFFER | degraded
            consumer | missing                        | NOT_RUNNING         | unserved
            consumer | missing, late                  | NOT_RUNNING         | unserved
            consumer | removed, late                  | CONSUMER_REMOVED    | unserved
            consumer | removed, IOException, blocked  | CONSUMER_REMOVED    | unserved
            consumer | removed, behind                | NONE                | ok
            consumer | stuck calls                    | CONSUMER_STOPPED    | degraded
            consumer | NOT_RECEIVING                  | NOT_RECEIVING       | degraded
            consumer | DISABLED                       | NOT_RECEIVING       | degraded
            consumer | WAITING                        | NONE                | unknown
            consumer | foreign partitions             | GROUP_SHARED        | degraded
            channel  | refused sends                  | PUBLISHING_FAILS    | degraded
            channel  | refused sends, late            | PUBLISHING_FAILS    | lagging
            consumer | long call                      | CALLS_HANG          | degraded
            consumer | OutboxStoreException           | TABLES_FAIL         | degraded
            consumer | OutboxOrderException           | ORDER_GAP           | degraded
            consumer | circuit-open                   | CIRCUIT_OPEN        | degraded
            consumer | circuit-open, late             | CIRCUIT_OPEN        | lagging
            consumer | retrying in memory             | STALLED             | degraded
            channel  | behind                         | BACKLOG             | ok
            channel  | late                           | BACKLOG             | lagging
            channel  | late, quarantined              | BACKLOG             | lagging
            consumer | broker lag                     | BROKER_BACKLOG      | lagging
            consumer | many attempts                  | KEEPS_FAILING       | degraded
            channel  | unknown-type                   | UNKNOWN_TYPE        | degraded
            channel  | wrong-store                    | WRONG_STORE         | degraded
            channel  | newer-format                   | NEWER_FORMAT        | ok
            consumer | retry-after                    | REQUESTED_WAIT      | ok
            consumer | quarantined                    | QUARANTINED         | degraded
            consumer | retry-after, quarantined       | QUARANTINED         | degraded
            channel  | not-rolled-out                 | NOT_ROLLED_OUT      | ok
            consumer | IOException                    | RETRYING            | ok
            consumer | IOException, blocked           | RETRYING            | degraded
            channel  | wrong destination              | REPLAY_NEEDED       | degraded
            consumer | [late]                         | SEE_CHANNEL         | lagging
            consumer | [quarantined]                  | SEE_CHANNEL         | ok
            channel  | running                        | SLOW_CALL           | ok
            channel  | bypassed pause                 | PAUSE_BYPASSED      | ok
            channel  | [quarantined]                  | SEE_CONSUMER        | degraded
            """;

    static List<List<String>> cases() {
        return TABLE.lines().map(line -> List.of(line.split(" *\\| *", -1))).toList();
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aRowGetsItsCauseAndItsState(List<String> line) {
        Facts own = new Facts(line.get(0).equals("channel") ? CHANNEL : CONSUMER);
        Facts other = new Facts(line.get(0).equals("channel") ? CONSUMER : CHANNEL);
        Set<String> troubled = new HashSet<>();
        for (String fact : line.get(1).split(", ", -1)) {
            if (fact.startsWith("[")) {
                other.add(fact.substring(1, fact.length() - 1));
                troubled.add(other.name);
            } else {
                own.add(fact);
            }
        }
        var index = new StatusRow.Index(
                new TreeMap<>(Map.of(own.name, own.build(), other.name, other.build())),
                new TreeMap<>(Map.of(CONSUMER, own.subscription())),
                troubled,
                own.flags.contains("shared name") ? twoApplicationsWithOneName() : Registry.EMPTY,
                /* hasTenantStores= */ false);

        StatusRules.Verdict verdict = StatusRules.judge(new StatusRow(own.build(), index));

        assertThat(List.of(verdict.rule().cause().name(), verdict.shownState())).isEqualTo(line.subList(2, 4));
    }

    private static Registry twoApplicationsWithOneName() {
        List<NodeDirectory.Entry> nodes = new ArrayList<>();
        for (String source : List.of("/web", "/worker")) {
            var consumer = new DescribedConsumer(
                    new DescribedConsumer.Source(CHANNEL, DescribedConsumer.Source.LOCAL, true),
                    "billing",
                    new DescribedConsumer.InboxUse(true, false),
                    Set.of(source + ".on"),
                    Set.of(new DescribedConsumer.TakenType("", "")));
            nodes.add(new NodeDirectory.Entry(new NodeDescription(UUID.randomUUID(), source, List.of(consumer)), NOW));
        }
        return Registry.EMPTY.with(nodes, Set.of());
    }

    @Test
    void everyCauseHasACase() {
        assertThat(cases().stream().map(line -> Cause.valueOf(line.get(2)))).containsAll(EnumSet.allOf(Cause.class));
    }

    /** A healthy row, to which a case adds facts. */
    private static final class Facts {
        private final String name;
        private final Set<String> flags = new HashSet<>();
        private final Map<String, Events> waiting = new HashMap<>();
        private State unclaimed;
        private Reception reception = Reception.RECEIVING;

        Facts(String name) {
            this.name = name;
        }

        void add(String fact) {
            switch (fact) {
                case "UNSERVED", "PAUSED", "EXTERNAL" -> unclaimed = State.valueOf(fact);
                case "NOT_RECEIVING", "DISABLED", "WAITING" -> reception = Reception.valueOf(fact);
                case "running" -> waiting.put(fact, events(fact));
                default -> {
                    flags.add(fact);
                    if (fact.contains("-") || fact.endsWith("Exception")) {
                        waiting.put(fact, events(fact));
                    }
                }
            }
        }

        private Events events(String kind) {
            String error = kind.equals("OutboxOrderException")
                    ? kind + ": Event 3 " + ReleasedSentences.gap(2)
                    : "It has failed.";
            return new Events(
                    1,
                    event(
                            Optional.of(new EventInfo.Failure(1, kind, error)),
                            kind.equals("running") ? NOW : NOW.minus(LATE)));
        }

        private EventInfo event(Optional<EventInfo.Failure> failure, Instant time) {
            return new EventInfo(
                    UUID.randomUUID(),
                    EventState.WAITING,
                    new AggregateKey(name, "order", "1"),
                    "placed",
                    1,
                    OptionalLong.of(3),
                    OptionalInt.of(2),
                    time,
                    time,
                    Optional.empty(),
                    failure,
                    Optional.empty());
        }

        private Duration lateIf(String flag) {
            return flags.contains(flag) ? LATE : Duration.ZERO;
        }

        private Count oneIf(String flag) {
            return new Count(flags.contains(flag) ? 1 : 0, false);
        }

        SubscriptionTable.Row subscription() {
            boolean bypassed = flags.contains("bypassed pause");
            return new SubscriptionTable.Row(
                    new Subscription(CHANNEL, "billing", false, true),
                    true,
                    bypassed,
                    Optional.of(new ConsumerPause(CHANNEL, "billing", NOW, "olga", "why"))
                            .filter(pause -> bypassed),
                    NOW);
        }

        ChannelFacts build() {
            Duration lag = flags.contains("behind") ? Duration.ofSeconds(20) : lateIf("late");
            Count none = new Count(0, false);
            return new ChannelFacts(
                    name,
                    NOW,
                    unclaimed,
                    null,
                    null,
                    new ChannelFacts.Counts(none, none, oneIf("quarantined"), oneIf("blocked")),
                    lag.isZero() ? null : event(Optional.empty(), NOW.minus(lag)),
                    lag,
                    new ChannelWaits(waiting, flags.contains("many attempts") ? events("IOException") : null, null),
                    flags.contains("quarantined") ? events("IOException") : null,
                    reported(),
                    flags.contains("served"),
                    flags.contains("wrong destination")
                            ? List.of(new WrongDestination(CHANNEL, node(), node()))
                            : List.of());
        }

        private ReportedFacts reported() {
            OnNode report = new OnNode(
                    node(),
                    new ConsumerReport(
                            CHANNEL,
                            "billing",
                            new Intake(reception, 0L, lateIf("broker lag"), lateIf("retrying in memory")),
                            new Calls(
                                    flags.contains("long call") ? new LongCall("shop.Billing.on", LATE, false) : null,
                                    (int) oneIf("stuck calls").value(),
                                    false,
                                    false,
                                    Bottleneck.UNKNOWN),
                            null));
            List<OnNode> running = new ArrayList<>();
            if (name.equals(CONSUMER) && !flags.contains("missing") && !flags.contains("removed")) {
                running.add(report);
            }
            return new ReportedFacts(
                    flags.contains("two destinations") ? Map.of("one", node(), "other", node()) : Map.of("one", node()),
                    running,
                    flags.contains("missing") ? report : null,
                    true,
                    flags.contains("foreign partitions") ? new PartitionShare(1, 2) : null,
                    null,
                    List.of(report));
        }

        private ReportedNode node() {
            Map<String, FailureSummary> failures = flags.contains("refused sends")
                    ? Map.of(CHANNEL, new FailureSummary("TopicAuthorizationException", null))
                    : Map.of();
            return new ReportedNode(
                    new NodeReport(UUID.randomUUID(), "1@shop", Map.of(), List.of(), failures), NOW, NOW, false);
        }
    }
}
