package org.eeoutbox.relay.delivery.crash;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;
import static org.eeoutbox.relay.delivery.presence.NodeRecord.attempt;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.Timestamps;
import org.eeoutbox.relay.consumer.Call;
import org.eeoutbox.relay.consumer.ConsumerLog;
import org.eeoutbox.relay.delivery.crash.ExclusiveCalls.Ticket;
import org.eeoutbox.relay.delivery.presence.NodeRecord;
import org.eeoutbox.relay.delivery.rules.CallVerdict;

/**
 * Fails the event whose call keeps killing the JVM. Such a call never ends, and so uses no attempt. Thread-safe.
 *
 * <p>After an unclean stop, each call with an event from before the node's start is recorded while it runs. An event that has met two further
 * crashes is called alone. If the JVM dies during that call too, the event fails permanently. Any call that ends clears its event's count.
 *
 * <p>A recorded call takes two more transactions, and is not batched. Nodes that were running at the first crash may
 * each die once before the count begins. A harmless event is quarantined only if three of its calls in a row are
 * killed, the last one while it runs alone.
 *
 * <p>Every node calls a view in memory with the same events, so crashes are not detected for a broker's consumer that
 * may be one. That is a consumer without an inbox whose channel does not park, and has {@code on-failure=retry} or
 * {@code commit-strategy=ignore}.
 */
public final class CrashGuard {

    /** The number of recorded crashes after which an event is called alone. The first crash precedes the recording. */
    private static final int ALONE_AFTER = 2;

    private static final int FAILS_AFTER = 3;

    private final NodeRecord node;
    private final Function<Call, String> eventName;

    private final ExclusiveCalls calls;
    private final Map<List<String>, Long> firstCalls = new ConcurrentHashMap<>();
    private final Set<UUID> failed = ConcurrentHashMap.newKeySet();

    /** The calls that are suspected of a crash and have yet to run alone. They are recorded even after {@link NodeRecord#PROBATION}. */
    private final Set<UUID> suspects = ConcurrentHashMap.newKeySet();

    /** Creates a guard that uses {@code eventName} to name a call's event in the log. */
    public CrashGuard(NodeRecord node, Function<Call, String> eventName) {
        this.node = node;
        this.eventName = eventName;

        this.calls = new ExclusiveCalls(node.clock);
    }

    /** A guard that records nothing, for the test kit. */
    public static CrashGuard none() {
        return new CrashGuard(NodeRecord.none(), Call::eventId);
    }

    /**
     * Whether a call that is suspected of a crash runs alone, or is about to. Other calls should then wait without a thread, or
     * they would count as slow. Does not block.
     */
    public boolean isSuspectRunning() {
        return calls.isHeld();
    }

    /** Whether a call with this event would be recorded in the crash journal, in which case it must not join a batch. */
    public boolean records(String channel, String consumer, Envelope event) {
        if (node.journalIfUnclean() == null) {
            return false;
        }
        if (!suspects.isEmpty() && suspects.contains(keyOf(channel, consumer, event))) {
            return true;
        }
        long now = node.clock.getAsLong();
        long first = firstCalls.computeIfAbsent(List.of(channel, consumer), any -> now);
        return now - first < NodeRecord.PROBATION.toNanos() && !isNew(event);
    }

    /** An event from after the start cannot have caused the last crash. */
    private boolean isNew(Envelope event) {
        try {
            return event.metadata()
                    .attribute("time")
                    .map(Timestamps::parse)
                    .filter(node::wasRunningAt)
                    .isPresent();
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /**
     * Runs work without recording it in the crash journal, after waiting for any call that runs alone. Empty if that wait was
     * cancelled.
     */
    public <T> Optional<T> unrecorded(BooleanSupplier cancelled, Supplier<T> work) {
        return node.journalIfUnclean() == null
                ? Optional.of(work.get())
                : inTurn(new Ticket(false, () -> {}, () -> {}), cancelled, work);
    }

    /**
     * Makes a consumer's calls with one event, or fails the event if it keeps killing the JVM. Empty if a wait was cancelled, or
     * if the event has to be tried later.
     *
     * @param call the first call that {@code work} makes
     * @param quarantines whether a permanent failure leads to quarantine, so that only an operator would have the event tried again
     */
    public Optional<CallVerdict> run(
            Call call, boolean quarantines, BooleanSupplier cancelled, Supplier<CallVerdict> work) {
        if (!quarantines && !failed.isEmpty() && failed.contains(keyOf(call))) {
            return Optional.of(failure(call));
        }
        CallJournal journal = node.journalIfUnclean();
        if (journal == null || !records(call.channel(), call.consumer(), call.event())) {
            return unrecorded(cancelled, work);
        }
        UUID key = keyOf(call);
        AtomicInteger count = new AtomicInteger();
        if (!attempt(() -> count.set(journal.crashes(key, node.id)))) {
            return unrecorded(cancelled, work);
        }
        int crashes = count.get();
        if (crashes >= FAILS_AFTER && failed.add(key)) {
            // The row stays for now, since another event may kill the JVM before the failure is stored.
            attempt(() -> journal.begin(key, node.id, crashes));
            node.endAfter(key, NodeRecord.PROBATION);
            log(
                    ConsumerLog.KILLS_JVM,
                    call,
                    quarantines
                            ? "It goes to quarantine"
                            : "It fails without a call until this node is restarted. With 'on-failure=park' it would be quarantined");
            return Optional.of(failure(call));
        }
        boolean alone = crashes >= ALONE_AFTER;
        if (alone) {
            suspects.add(key);
        }
        Runnable announce = () -> log(ConsumerLog.CALL_NEVER_ENDED, call, "alone, and the node's other calls wait");
        // A crash beside other calls is no evidence against this one.
        Ticket ticket = new Ticket(alone, announce, () -> end(journal, key));
        return inTurn(ticket, cancelled, () -> {
            suspects.remove(key);
            if (crashes > 0 && !alone) {
                log(ConsumerLog.CALL_NEVER_ENDED, call, "again");
            }
            attempt(() -> journal.begin(key, node.id, crashes));
            try {
                return work.get();
            } finally {
                end(journal, key);
            }
        });
    }

    private <T> Optional<T> inTurn(Ticket ticket, BooleanSupplier cancelled, Supplier<T> work) {
        try {
            return calls.enter(ticket, cancelled) ? Optional.of(work.get()) : Optional.empty();
        } finally {
            calls.leave(ticket);
        }
    }

    private void end(CallJournal journal, UUID key) {
        if (!attempt(() -> journal.end(key))) {
            node.endAfter(key, Duration.ZERO);
        }
    }

    private void log(ConsumerLog message, Call call, String consequence) {
        message.log(null, call.consumer(), call.method(), eventName.apply(call), call.channel(), consequence);
    }

    private static CallVerdict failure(Call call) {
        return new CallVerdict.Failure(
                CallVerdict.Kind.PERMANENT,
                call.method(),
                new PermanentFailureException(
                        "The JVM died during three calls in a row of " + call.method()
                                + " with this event, and the last one ran alone. Look for an OutOfMemoryError or a native crash, and fix that before you retry the event."));
    }

    private static UUID keyOf(Call call) {
        return keyOf(call.channel(), call.consumer(), call.event());
    }

    /** The journal's key of a call, which an event shares with its parked copy. An event without an id is identified by its payload. */
    private static UUID keyOf(String channel, String consumer, Envelope envelope) {
        EventMetadata event = envelope.metadata();
        String id = event.attribute("id")
                .orElseGet(() -> Integer.toString(
                        Arrays.deepHashCode(new Object[] {requireNonNullElse(envelope.payload(), "")})));
        String name = String.join("\n", channel, consumer, event.tenant().orElse(""), id);
        return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
    }
}
