package org.eeoutbox.jpa.operations.change;

import static java.util.stream.Collectors.joining;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.Subscription;
import org.eeoutbox.internal.report.Liveness;
import org.eeoutbox.jpa.operations.audit.Audit;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.Session;
import org.eeoutbox.jpa.store.presence.NodeReports;
import org.eeoutbox.jpa.store.presence.ReportTable;
import org.eeoutbox.jpa.store.presence.SubscriptionTable;
import org.eeoutbox.jpa.store.presence.SubscriptionTable.Row;
import org.eeoutbox.jpa.store.state.CatchUpHold;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.EventState;
import org.eeoutbox.operations.Intent;
import org.eeoutbox.operations.Outcome;

/** Pauses, resumes or forgets one consumer, and explains what follows. */
public record ConsumerActions(String channel, String consumer, Intent intent) {

    private static final int MAX_LISTED = 20;

    /** Rejects names that no table can hold. */
    public ConsumerActions {
        EventCriteria.in(EventState.PENDING).channel(channel);
        Reprocess.requireValidName(consumer);
    }

    /** The audit entry has the consumer's own channel, which names both. */
    public Outcome setPaused(Operator operator, boolean paused) {
        String verb = paused ? "pause" : "resume";
        return operator.run(verb + " the consumer " + consumer, intent.dryRun(), session -> {
            Outcome outcome = decide(session, paused);
            Audit.write(session, verb + "-consumer", intent, Parking.channel(channel, consumer), outcome);
            return outcome;
        });
    }

    /** Removes a consumer that no longer runs from the nodes' reports. */
    public Outcome forget(Operator operator) {
        return operator.run("forget the consumer " + consumer, intent.dryRun(), session -> {
            Outcome outcome = removeReports(session);
            Audit.write(session, "forget-consumer", intent, Parking.channel(channel, consumer), outcome);
            return outcome;
        });
    }

    private Outcome removeReports(Session session) throws SQLException {
        ReportTable table = new ReportTable(session.sql());
        NodeReports reports = table.read();
        String name = Parking.channel(channel, consumer);
        String subject = "consumer '" + consumer + "' of the channel '" + channel + "'";
        if (reports.latest(name).isEmpty()) {
            return new Outcome(false, "No node's report has a " + subject + ". 'outboxctl nodes' lists the consumers.");
        }
        List<NodeReports.OnNode> running = reports.runningWith(name);
        if (!running.isEmpty()) {
            return new Outcome(
                    false,
                    "The " + subject + " still runs on "
                            + running.get(0).node().report().name() + ". Remove it from that application first.");
        }
        table.forget(channel, consumer);
        new SubscriptionTable(session.sql()).stopKeeping(channel, consumer);
        return new Outcome(
                true,
                "The status no longer expects the " + subject
                        + ". Its parked events and its inbox stay, also in any tenant's own store.");
    }

    private Outcome decide(Session session, boolean paused) throws SQLException {
        SubscriptionTable table = new SubscriptionTable(session.sql());
        List<Row> all = table.all();
        Optional<Row> found = all.stream()
                .filter(row -> isOfChannel(row) && row.subscription().consumer().equals(consumer))
                .findFirst();
        if (found.isEmpty()) {
            return new Outcome(false, unknown(all));
        }
        Subscription own = found.get().subscription();
        String state = "The consumer '" + consumer + "' of the channel '" + channel + "' is "
                + (paused ? "paused" : "not paused");
        String hold = !paused
                        && new CatchUpHold(session.sql(), own.ownChannel())
                                .holder()
                                .isPresent()
                ? "A catch-up holds this consumer. " + CatchUpHold.advice(channel, consumer)
                : "";
        if (!(paused
                ? table.pause(own, Audit.actor(session), Audit.text(session, intent.reason()))
                : table.resume(own))) {
            return new Outcome(false, hold.isEmpty() ? state + "; nothing changed." : hold);
        }
        List<Row> others = all.stream()
                .filter(row -> isOfChannel(row) && row.running() && !row.equals(found.get()))
                .toList();
        String idle = found.get().running()
                ? ""
                : " No node has reported this consumer in the last " + Liveness.CONSUMER_VALIDITY.toMinutes()
                        + " minutes.";
        String channelPaused = !paused && session.isRelayPaused(channel)
                ? " The channel itself is still paused, so new events wait until you resume that too."
                : "";
        return new Outcome(
                true,
                state + " now. " + (paused ? afterPause(found.get(), others) : afterResume(found.get(), others))
                        + channelPaused + idle + (hold.isEmpty() ? "" : " " + hold));
    }

    private boolean isOfChannel(Row row) {
        return row.subscription().channel().equals(channel);
    }

    private String unknown(List<Row> all) {
        String known = all.stream()
                .filter(Row::running)
                .limit(MAX_LISTED)
                .map(row -> "'" + row.subscription().consumer() + "' of '"
                        + row.subscription().channel() + "'")
                .collect(joining(", "));
        return "No node has reported a consumer '" + consumer + "' of the channel '" + channel + "'. "
                + (known.isEmpty()
                        ? "Nodes report their consumers to the default store. If you"
                                + " use the roles, run the SQL from 'outboxctl schema print --roles' again."
                        : "Known consumers: " + known + ".");
    }

    private static String afterPause(Row paused, List<Row> others) {
        Subscription own = paused.subscription();
        String events;
        if (own.parks()) {
            events = "Its events are parked in order" + (others.isEmpty() ? "." : ", and the other consumers go on.");
        } else {
            events = own.local()
                    ? "The events stay in the outbox."
                    : "The events stay in the broker, as long as that retains them.";
            events += listing(
                    " The channel has no on-failure=park, so these consumers wait too: ",
                    others,
                    paused::isDeployedWith);
            events += listing(
                    " Another deployment has reported these consumers, which go on unless it also has '"
                            + own.consumer() + "': ",
                    others,
                    row -> !paused.isDeployedWith(row));
        }
        return events + " Each node stops at its next heartbeat, and running calls finish.";
    }

    private static String afterResume(Row resumed, List<Row> others) {
        Subscription own = resumed.subscription();
        if (resumed.bypassed()) {
            return "A running deployment has the channel without this consumer, so it gets events only if another one"
                    + " still has it." + (own.parks() ? " No other consumer gets its parked events." : "");
        }
        List<Row> paused = others.stream()
                .filter(row -> !own.parks() && row.pause().isPresent())
                .toList();
        String waits = listing(
                "The channel has no on-failure=park, so it waits until these are resumed too: ",
                paused,
                resumed::isDeployedWith);
        return (waits.isEmpty() ? "It gets the events that it has missed, in order." : waits)
                + listing(
                        " Another deployment has reported these paused consumers, which do not hold it back unless it also has '"
                                + own.consumer() + "': ",
                        paused,
                        row -> !resumed.isDeployedWith(row));
    }

    /** A sentence that ends with the names of some rows; empty if there is none. */
    private static String listing(String beginning, List<Row> rows, Predicate<Row> included) {
        String names = rows.stream()
                .filter(included)
                .map(row -> row.subscription().consumer())
                .collect(joining(", "));
        return names.isEmpty() ? "" : beginning + names + ".";
    }
}
