package org.eeoutbox.cli;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.DiagnosedOverview;
import org.eeoutbox.internal.report.DescribedConsumer.TakenType;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.internal.report.Registry;
import org.eeoutbox.jpa.dialect.Finding;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.operations.view.Cause;
import org.eeoutbox.jpa.operations.view.OverviewQuery;
import org.eeoutbox.jpa.schema.Publisher;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.jpa.store.state.ScheduledEvents;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.spi.OutboxStore.Failed;
import org.jspecify.annotations.NullMarked;

/** Finds events that no relay reads. */
@NullMarked
record UnreadCheck(Sql sql) {

    /** Five times Kafka Connect's default interval between offset commits, which cleanup waits for. */
    private static final Duration MAX_EXTERNAL_LAG = Duration.ofMinutes(5);

    private static final int MAX_TYPES = 100;

    private static final String LATE_BROKER =
            "Check that a relay runs and reaches the broker. If the channel was renamed,"
                    + " keep the old name configured until it is drained.";

    private static final String LATE_CONSUMERS =
            "Check that the application runs, and that its consumers' calls return."
                    + " With on-failure=park, 'outboxctl pause --consumer' for a slow consumer lets the others go on.";

    List<Finding> run(DiagnosedOverview overview) throws SQLException {
        List<Finding> findings = new ArrayList<>();
        ConsumerDirectory directory = new ConsumerDirectory(sql);
        List<SubscriptionTable.Row> consumers = directory.subscriptions();
        Set<String> local = localChannels(consumers);
        for (DiagnosedOverview.Row row : overview.rows()) {
            ChannelStatus channel = row.status();
            Liveness offered = directory.onRelays(channel.name());
            if (channel.state() == ChannelStatus.State.PAUSED
                    && new CatchUpHold(sql, channel.name()).holder().isPresent()) {
                findings.add(
                        Finding.warning(
                                about(channel.name()) + channel.reason(),
                                "If it has stopped, run the command that 'outboxctl status' prints. 'resume' would give it up."));
            } else if (isPausedBrokerConsumer(channel, consumers)) {
                findings.add(
                        new Finding(
                                Finding.Severity.ADVICE,
                                about(channel.name()) + channel.reason(),
                                "Once the cause is gone, run 'outboxctl resume' with --consumer."
                                        + " Until then, watch the broker's retention, or with on-failure=park the database's disk."));
            } else if (row.onlyReported()) {
                // A deployment's check may run while the application is stopped, or during a move to a broker.
                findings.add(new Finding(
                        Finding.Severity.ADVICE,
                        about(channel.name()) + channel.reason(),
                        "'outboxctl nodes' lists what each node reports."));
            } else if (blocksNothing(row)) {
                findings.add(new Finding(
                        Finding.Severity.ADVICE,
                        about(channel.name()) + channel.reason(),
                        findCause(channel, offered)));
            } else if (!lagsOnlyWithItsChannel(channel)) {
                state(channel, offered, local.contains(channel.name())).ifPresent(findings::add);
            }
        }
        for (String table : List.of("outbox_event", "outbox_waiting")) {
            findings.addAll(outsideShards(table));
        }
        findings.addAll(sql.list(
                row -> Finding.warning(
                        about(row.getString(1)) + "Events wait for a relay of a newer release.",
                        "Upgrade the nodes that run the relay."),
                "SELECT DISTINCT channel FROM outbox_waiting WHERE error_kind = 'newer-format'"));
        Registry registry = directory.reports().registry();
        findings.addAll(sql.list(
                row -> unknownType(registry, row.getString(1), row.getString(2), row.getLong(3)),
                "SELECT channel, type, COUNT(*) FROM outbox_waiting WHERE error_kind = '" + Failed.UNKNOWN_TYPE
                        + "' GROUP BY channel, type ORDER BY 1, 2"
                        + sql.syntax().limit(MAX_TYPES)));
        return findings;
    }

    /** For parked events, {@code unknown-types=skip} would also drop the failed ones of every later rollback. */
    private static Finding unknownType(Registry registry, String channel, String type, long count) {
        String events = "the events of type '" + type + "'. Waiting: " + count + ".";
        if (registry.isServed(channel, each -> each.takesSomeOf(new TakenType(type, "")))) {
            return Finding.warning(
                    about(channel) + "A node lacks the version or the class of " + events,
                    "Finish the release that reads them, or deploy it again.");
        }
        if (ParkingChannel.parse(channel).isPresent()) {
            return Finding.warning(
                    about(channel) + "No running node has a method for " + events,
                    "Deploy a release with that method. If there will be none, run the discard that 'outboxctl status' prints.");
        }
        return Finding.warning(
                about(channel) + "No deployment has taken " + events,
                "Deploy the application that consumes them. If there is none, discard them, or set outbox.consumer."
                        + channel + ".unknown-types=skip.");
    }

    /** Whether that pause is the only finding. It stops no publishing, so it must not fail a deployment's check. */
    private boolean isPausedBrokerConsumer(ChannelStatus channel, List<SubscriptionTable.Row> consumers)
            throws SQLException {
        return channel.state() == ChannelStatus.State.PAUSED
                && channel.quarantined().value() == 0
                && consumers.stream()
                        .anyMatch(row -> !row.subscription().local()
                                && row.stoppedChannels().contains(channel.name()))
                && !sql.exists(
                        "SELECT 1 FROM outbox_channel WHERE channel = ? AND paused_since IS NOT NULL", channel.name());
    }

    /** Long calls and an unordered event's retries are normal in some applications, and must not fail a deployment's check. */
    private static boolean blocksNothing(DiagnosedOverview.Row row) {
        ChannelStatus channel = row.status();
        return channel.state() == ChannelStatus.State.DEGRADED
                && channel.quarantined().value() + channel.blocked().value() == 0
                && Stream.of(
                                Cause.CALLS_HANG,
                                Cause.CONSUMER_STOPPED,
                                Cause.KEEPS_FAILING,
                                Cause.DESTINATIONS_DIFFER,
                                Cause.NOT_RUNNING,
                                Cause.NOT_RECEIVING,
                                Cause.GROUP_SHARED,
                                Cause.PUBLISHING_FAILS,
                                Cause.STALLED,
                                Cause.BROKER_BACKLOG)
                        .anyMatch(cause -> cause.code().equals(row.cause()));
    }

    /** The channels that are known to have no broker. */
    private static Set<String> localChannels(List<SubscriptionTable.Row> consumers) {
        return consumers.stream()
                .filter(row -> row.running() && row.subscription().local())
                .map(row -> row.subscription().channel())
                .collect(Collectors.toSet());
    }

    /** Nothing is wrong with such a consumer, so only its channel gets a finding. */
    private static boolean lagsOnlyWithItsChannel(ChannelStatus channel) {
        return channel.state() == ChannelStatus.State.LAGGING && channel.lag().compareTo(OverviewQuery.MAX_LAG) <= 0;
    }

    private static Optional<Finding> state(ChannelStatus channel, Liveness offered, boolean local) {
        String problem = about(channel.name()) + channel.reason();
        Optional<String> parked = ParkingChannel.parse(channel.name()).map(name -> consumer(name, channel, offered));
        return switch (channel.state()) {
            case UNSERVED ->
                Optional.of(
                        Finding.error(
                                problem,
                                parked.orElse(
                                        "Configure the channel on a node that runs the relay, and list it in outbox.channels.")));
            case PAUSED ->
                Optional.of(Finding.warning(
                        problem, "Once the cause is gone, run 'outboxctl resume', with --consumer for a consumer."));
            case LAGGING -> Optional.of(Finding.warning(problem, parked.orElse(local ? LATE_CONSUMERS : LATE_BROKER)));
            case DEGRADED ->
                Optional.of(Finding.warning(
                        problem,
                        findCause(channel, offered) + parked.map(" "::concat).orElse("")));
            case EXTERNAL ->
                channel.lag().compareTo(MAX_EXTERNAL_LAG) > 0
                        ? Optional.of(
                                Finding.warning(
                                        problem + " Its oldest event is "
                                                + channel.lag().toSeconds() + " s old.",
                                        "Check that the connector runs, and the application too, which removes published events."))
                        : Optional.empty();
            case OK -> Optional.empty();
        };
    }

    private static String incoming(String channel) {
        return ParkingChannel.parse(channel).map(ParkingChannel::channel).orElse(channel);
    }

    private static String findCause(ChannelStatus channel, Liveness offered) {
        boolean stranded = ParkingChannel.parse(channel.name()).isPresent() && offered == Liveness.STOPPED;
        String find = "'outboxctl find --channel " + incoming(channel.name())
                + ParkingChannel.parse(channel.name())
                        .map(parked -> " --consumer " + parked.consumer())
                        .orElse("");
        return channel.quarantined().value() > 0
                ? find + "' shows the cause. Fix it and retry the events, or repair, skip or discard them."
                : find + " --state waiting' shows the cause."
                        + (stranded ? "" : " Once that is fixed, the events need no command.");
    }

    /** Suspects a rename only if the consumer is known to be missing, or if its events are late and it may be. */
    private static String consumer(ParkingChannel parked, ChannelStatus channel, Liveness offered) {
        String whose = "These events are parked for the consumer '" + parked.consumer() + "'.";
        boolean late = channel.state() != ChannelStatus.State.DEGRADED;
        if (offered == Liveness.UNKNOWN) {
            return late ? whose + restoreConsumer(parked) : whose;
        }
        if (offered == Liveness.RUNNING) {
            return late ? whose + " Check that its application runs, and that its calls succeed." : whose;
        }
        return whose + " No relay has offered that consumer in the last " + Liveness.CONSUMER_VALIDITY.toMinutes()
                + " minutes, so they are stranded, and later events overtake them."
                + (late || channel.quarantined().value() > 0 ? restoreConsumer(parked) : "");
    }

    private static String restoreConsumer(ParkingChannel parked) {
        return " Only a node with a relay, that consumer and outbox.consumer." + parked.channel()
                + ".on-failure=park retries them. If the"
                + " consumer was renamed, and has since got these events from a new group or a replay, restoring its name"
                + " would repeat their effect. So first discard those that have taken effect; a waiting one needs 'skip'"
                + " before 'discard'. For the rest, restore the name and the setting until the channel is drained, but keep"
                + " the group that is in use now: the old one would deliver newer events again. A request to"
                + " reprocess an event needs only the relay and the consumer.";
    }

    private List<Finding> outsideShards(String table) throws SQLException {
        String events = "EXISTS (SELECT 1 FROM " + table + " e WHERE e.channel = c.channel AND e.shard ";
        int lowest = table.equals("outbox_waiting") ? ScheduledEvents.SHARD : 0;
        return sql.list(
                row -> Finding.error(
                        about(row.getString(1)) + sql.translation().apply(table) + " has events outside the channel's "
                                + row.getInt(2) + " shards.",
                        "Give all writers the same outbox.shards. Then set these rows' shard to that of their aggregate's other events, or to 0 if it has none."),
                "SELECT channel, " + Publisher.SHARDS + " FROM outbox_channel c WHERE " + events + "< " + lowest
                        + ") OR " + events + ">= " + Publisher.SHARDS + ")");
    }

    private static String about(String channel) {
        return ParkingChannel.parse(channel)
                .map(parked -> "Consumer '" + parked.consumer() + "' of the channel '" + parked.channel() + "': ")
                .orElse("Channel '" + channel + "': ");
    }
}
