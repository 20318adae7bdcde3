package org.eeoutbox.relay.delivery.isolation;

import static org.eeoutbox.relay.delivery.isolation.Traffic.NEVER;
import static org.eeoutbox.relay.delivery.isolation.Traffic.SLOW_AFTER;
import static org.eeoutbox.relay.delivery.isolation.Traffic.SPARE_THREADS;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.relay.consumer.ConsumerSettings.OnFailure;
import org.eeoutbox.relay.consumer.IsolationSettings;
import org.eeoutbox.relay.consumer.RetryPolicy;
import org.eeoutbox.relay.delivery.isolation.Traffic.Arrival;
import org.eeoutbox.relay.delivery.isolation.Traffic.Reply;
import org.eeoutbox.relay.delivery.rules.CallVerdict;
import org.eeoutbox.relay.delivery.rules.ConsumerProgress;
import org.eeoutbox.relay.delivery.rules.EventOrigin;
import org.eeoutbox.relay.delivery.rules.NextAction;
import org.eeoutbox.relay.delivery.rules.Rules;
import org.eeoutbox.relay.delivery.schedule.RetryShare;
import org.eeoutbox.relay.engine.RelayConfig;

/**
 * Takes one consumer through some {@link Traffic}, on one thread and with its own clock. The product decides whether a call begins and
 * what follows from it. Only the queues and threads are modelled, and {@link Promises} judges the calls.
 */
final class ModelNode {

    private static final long MILLI = 1_000_000;
    private static final long POLL = 1_000;

    static final class Event {
        final Arrival arrival;
        CallSubject.Kind kind = CallSubject.Kind.EVENT;
        int calls;
        int attempts;
        long dueAt;

        Event(Arrival arrival) {
            this.arrival = arrival;
        }
    }

    static final class ModelCall {
        Event event;
        ConsumerProgress progress;
        ConsumerTurn turn;
        Reply reply;
        long since;
        long until;
        boolean retry;
        boolean onDedicatedThread;
        boolean stuck;
    }

    /** For each event that has succeeded in its first call, how long it has waited for that. */
    final List<Long> waits = new ArrayList<>();

    /** The longest time for which a due retry has waited. */
    long longestOverdue;

    final List<Arrival> effects = new ArrayList<>();
    final List<Arrival> quarantined = new ArrayList<>();
    final List<ModelCall> running = new ArrayList<>();
    private final Throwable cause = new IOException();
    private final Traffic traffic;
    private final ConsumerIsolation consumer;
    private final Promises promises;
    private final Deque<Arrival> arrivals;
    private final Deque<Event> events = new ArrayDeque<>();
    private final Deque<Event> copies = new ArrayDeque<>();
    private final Deque<Event> retries = new ArrayDeque<>();
    private final Queue<Event> delayed = new PriorityQueue<>(Comparator.comparingLong(event -> event.dueAt));

    /** The queues of first calls take turns, as the scheduler's sources do. */
    private final List<Deque<Event>> queues = new ArrayList<>(List.of(events, copies));

    private final RetryShare share = new RetryShare();

    /** Each aggregate's unfinished events, of which only the first is offered. */
    private final Map<Integer, Deque<Event>> unfinished = new HashMap<>();

    private long now;

    ModelNode(Traffic traffic) {
        this.traffic = traffic;
        this.arrivals = new ArrayDeque<>(traffic.arrivals());
        var limits = new CallLimits(
                traffic.concurrency(), SPARE_THREADS, Duration.ofMillis(SLOW_AFTER), true, traffic.diverts());
        var admission = new CallAdmission(limits, new PoolReserve(wanted -> wanted, this::nanos), this::nanos);
        consumer = new ConsumerIsolation(
                admission,
                new IsolationSettings(Optional.empty(), traffic.breaker()),
                new IsolationLog("orders", "billing", new LogLimiter(this::nanos)));
        promises = new Promises(traffic, running);
    }

    private long nanos() {
        return now * MILLI;
    }

    /** Runs until ten minutes after the last event. Throws an {@link AssertionError} if a promise is broken. */
    ModelNode run() {
        for (long end = arrivals.getLast().at() + 600_000; now < end; now = nextChange()) {
            List.copyOf(running).forEach(this::supervision);
            while (!arrivals.isEmpty() && arrivals.peek().at() <= now) {
                arrive(new Event(arrivals.remove()));
            }
            while (!delayed.isEmpty() && delayed.peek().dueAt <= now) {
                retries.add(delayed.remove());
            }
            boolean offered = true;
            while (offered && hasThread()) {
                offered = share.isRetryNext() ? offer(retries) || offerFirstCall() : offerFirstCall() || offer(retries);
            }
            if (!retries.isEmpty()) {
                longestOverdue = Math.max(longestOverdue, now - retries.peek().dueAt);
            }
            promises.waiting(!events.isEmpty() || !copies.isEmpty(), !retries.isEmpty(), consumer::stoppingCalls, now);
        }
        return this;
    }

    private boolean offerFirstCall() {
        for (int i = 0; i < queues.size(); i++) {
            if (offer(queues.get(i))) {
                queues.add(queues.remove(i));
                return true;
            }
        }
        return false;
    }

    private void arrive(Event event) {
        Deque<Event> aggregate = unfinished.computeIfAbsent(event.arrival.aggregate(), id -> new ArrayDeque<>());
        if (aggregate.isEmpty()) {
            events.add(event);
        } else {
            event.kind = CallSubject.Kind.NEW_COPY;
        }
        aggregate.add(event);
    }

    private void finish(Event event) {
        effects.add(event.arrival);
        Deque<Event> aggregate = unfinished.get(event.arrival.aggregate());
        aggregate.remove(event);
        if (!aggregate.isEmpty()) {
            copies.add(aggregate.peek());
        }
    }

    private long nextChange() {
        long next = events.isEmpty() && copies.isEmpty() && retries.isEmpty() ? NEVER : now + POLL;
        for (ModelCall call : running) {
            next = Math.min(next, call.until);
            next = Math.min(
                    next, now - call.since < SLOW_AFTER ? Math.min(now + POLL, call.since + SLOW_AFTER) : NEVER);
        }
        next = Math.min(next, arrivals.isEmpty() ? NEVER : arrivals.peek().at());
        return Math.min(next, delayed.isEmpty() ? NEVER : delayed.peek().dueAt);
    }

    private boolean hasThread() {
        int shared = 0;
        int young = 0;
        for (ModelCall call : running) {
            shared += call.onDedicatedThread ? 0 : 1;
            young += call.onDedicatedThread || now - call.since >= SLOW_AFTER ? 0 : 1;
        }
        return young < traffic.concurrency() && shared < traffic.concurrency() + SPARE_THREADS;
    }

    /** Returns whether the queue's first event has left it. A retry that is refused goes to the end. */
    private boolean offer(Deque<Event> queue) {
        Event event = queue.poll();
        if (event == null) {
            return false;
        }
        ModelCall call = new ModelCall();
        call.event = event;
        call.retry = event.kind == CallSubject.Kind.RETRY;
        call.turn = new ConsumerTurn(consumer, new CallSubject(event.kind, "", true, event, event.arrival::aggregate));
        if (call.retry && call.turn.isHeldBack()) {
            queue.add(event);
            return false;
        }
        call.progress = progress(event);
        CallVerdict refusal = call.turn
                .enter(call.progress.next(Optional.empty(), call.turn.isFree()).last())
                .orElse(null);
        if (refusal == null) {
            begin(call);
        } else if (refusal == CallVerdict.NotCalled.DEFERRED) {
            queue.addFirst(event);
            return false;
        } else {
            settle(event, call.progress.after(refusal));
        }
        return true;
    }

    private ConsumerProgress progress(Event event) {
        var retry = new RelayConfig.Retry(traffic.attempts(), Duration.ofSeconds(1), Duration.ofMinutes(5));
        EventOrigin source = event.kind == CallSubject.Kind.EVENT ? EventOrigin.LOCAL : EventOrigin.PARKED_COPY;
        return new ConsumerProgress(
                "billing",
                new Rules(source, OnFailure.PARK, RetryPolicy.of(retry), () -> 0.5),
                event.attempts,
                this::nanos);
    }

    private void begin(ModelCall call) {
        call.reply = traffic.reply(call.event.arrival, call.event.calls++, now);
        call.since = now;
        call.until = now + Math.min(call.reply.millis, traffic.timeout());
        call.onDedicatedThread = call.turn.needsDedicatedThread(0);
        running.add(call);
        if (call.retry) {
            share.retryBegan();
        } else {
            share.firstAttemptBegan();
        }
        promises.began(call, now);
    }

    /** Does what the watchdog does, and ends the call when that is due. The event of a stuck call gets no other. */
    private void supervision(ModelCall call) {
        call.onDedicatedThread = call.onDedicatedThread || call.turn.needsDedicatedThread((now - call.since) * MILLI);
        if (now < call.until) {
            return;
        }
        if (call.reply == Reply.STICKS) {
            call.stuck = true;
            call.until = NEVER;
            call.turn.stuck();
            return;
        }
        long nanos = (now - call.since) * MILLI;
        call.turn.called(nanos, false);
        if (call.retry) {
            share.retryEnded(nanos, call.reply.succeeds());
        } else {
            share.firstAttemptEnded(nanos);
        }
        if (call.reply.succeeds()) {
            call.turn.succeeded();
            finish(call.event);
            if (call.event.calls == 1) {
                waits.add(call.since - call.event.arrival.at());
            }
        } else {
            var failure = new CallVerdict.Failure(CallVerdict.Kind.FAILED, "billing", cause);
            settle(call.event, call.progress.after(call.turn.failed(failure, call.progress)));
        }
        call.turn.leave();
        running.remove(call);
        promises.ended(call, now);
    }

    private void settle(Event event, NextAction action) {
        event.attempts = action.attempts();
        if (action.is(NextAction.Type.PARK)) {
            event.kind = event.calls == 0 ? CallSubject.Kind.DIVERTED_COPY : CallSubject.Kind.NEW_COPY;
            copies.add(event);
        } else if (action.is(NextAction.Type.QUARANTINE)) {
            quarantined.add(event.arrival);
            promises.quarantined(event, now);
        } else {
            event.kind = CallSubject.Kind.RETRY;
            event.dueAt = now + action.delay().toMillis();
            delayed.add(event);
        }
    }
}
