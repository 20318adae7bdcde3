package org.eeoutbox.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.PermanentFailureException;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.simulation.oracle.Consumer;
import org.eeoutbox.simulation.oracle.Event;
import org.eeoutbox.simulation.oracle.Step;

/** What consumers do: they leave an effect, and as the seed decides they throw, ask to wait, hang, or ignore the interrupt. Thread-safe. */
final class Calls {

    /** Appended to a payload by an operator's repair, after which it no longer fails. */
    static final String REPAIRED = " repaired";

    /** Longer than a timeout and the second that an interrupted call gets to return. */
    private static final int STUCK_MILLIS = 1_500;

    private enum Hang {
        NONE,
        INTERRUPTIBLE,
        /** It goes on with its work when it is interrupted. */
        SWALLOWS_INTERRUPT,
        IGNORES_INTERRUPT
    }

    /** How one of an event's first calls ends. */
    enum Scripted {
        FAILS,
        WAITS
    }

    /** The settings call this one permanent. */
    static final class Invalid extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** The settings ask for a wait of {@link #BUSY_WAIT} after this one. */
    static final class Busy extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    static final Duration BUSY_WAIT = Duration.ofMillis(60);

    private final long seed;
    private final Tables tables;
    private final Service service;
    private final double poisonRate;
    private final double failureRate;
    private final double hangRate;
    private final boolean ignoresInterrupts;
    private final double permanentShare;
    private final double waitShare;
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();
    private final Set<Event> fixed = ConcurrentHashMap.newKeySet();
    private final Map<Event, List<Scripted>> scripts = new ConcurrentHashMap<>();
    private final Map<Event, Consumer> poisons = new ConcurrentHashMap<>();
    private volatile boolean healthy;

    Calls(long seed, Tables tables, Service service) {
        this.seed = seed;
        this.tables = tables;
        this.service = service;
        Dice dice = new Dice(seed, "consumers");
        poisonRate = dice.of(0.0, 0.15, 0.15, 0.4);
        failureRate = dice.of(0.0, 0.1, 0.3);
        hangRate = dice.of(0.0, 0.0, 0.1, 0.3);
        ignoresInterrupts = dice.chance(0.3);
        permanentShare = dice.of(0.0, 0.2, 0.6);
        waitShare = dice.of(0.0, 0.4, 1.0);
    }

    /** While they are healthy, calls that begin neither fail nor hang, unless their service is down. */
    void setHealthy(boolean healthy) {
        this.healthy = healthy;
    }

    /** The consumer fails on the event until that is fixed, even while it is healthy. */
    void poison(Consumer consumer, Event event) {
        poisons.put(event, consumer);
    }

    /** Removes the cause for which an event fails in every call. */
    void fix(Event event) {
        fixed.add(event);
    }

    /** Each consumer's first calls with the event end like this, unless it is healthy by then. */
    void script(Event event, List<Scripted> calls) {
        scripts.put(event, calls);
    }

    void call(Step step, Consumer consumer, String payload, EventMetadata metadata) throws InterruptedException {
        Event event = tables.event(payload);
        String key = consumer + " " + event;
        int count = counts.merge(key, 1, Integer::sum);
        Dice dice = new Dice(seed, key + " call " + count);
        boolean poisoned =
                new Dice(seed, key).chance(poisonRate) && !fixed.contains(event) && !payload.endsWith(REPAIRED);
        boolean fails = (dice.chance(failureRate) || poisoned) && !healthy;
        Hang hang = Hang.NONE;
        if (dice.chance(hangRate) && !healthy) {
            hang = ignoresInterrupts && dice.chance(0.3)
                    ? Hang.IGNORES_INTERRUPT
                    : dice.of(Hang.INTERRUPTIBLE, Hang.SWALLOWS_INTERRUPT);
        }
        boolean effectFirst = dice.chance(0.25);
        // Asking can cost a call its free repeat, so not all of them do.
        if (dice.chance(0.8)) {
            step.toldLastAttempt(metadata.isLastAttempt());
        }
        step.note(hang == Hang.NONE ? "" : "(hangs: " + hang.name().toLowerCase(Locale.ROOT) + ")")
                .begin();
        Step.Result result = Step.Result.FAILED;
        try {
            List<Scripted> script = scripts.getOrDefault(event, List.of());
            if (count <= script.size() && !healthy) {
                throw scripted(script.get(count - 1), step.throwsItself());
            }
            if (effectFirst) {
                tables.insert(step.effect());
            }
            if (!service.call(consumer, event) || (poisons.get(event) == consumer && !fixed.contains(event))) {
                throw scripted(Scripted.FAILS, step.throwsItself());
            }
            hang(hang, dice);
            if (fails) {
                throw failure(dice, step.throwsItself());
            }
            if (!effectFirst) {
                tables.insert(step.effect());
            }
            result = Step.Result.OK;
        } finally {
            step.end(result);
        }
    }

    private static RuntimeException scripted(Scripted how, Step call) {
        if (how == Scripted.FAILS) {
            return new IllegalStateException("The consumer fails.");
        }
        call.asksToWait(Duration.ZERO);
        return new RetryAfterException("The service is busy.", Duration.ZERO);
    }

    /** An ordinary failure, a permanent one or a wait; the latter two by the API or by the settings, and perhaps wrapped. */
    private RuntimeException failure(Dice dice, Step call) {
        RuntimeException failure = new IllegalStateException("The consumer fails.");
        boolean configured = dice.chance(0.3);
        if (dice.chance(permanentShare)) {
            call.failsForGood();
            failure = configured ? new Invalid() : new PermanentFailureException("The event is invalid.");
        } else if (dice.chance(waitShare)) {
            Duration wait = configured ? BUSY_WAIT : Duration.ofMillis(dice.of(0, 10, 150));
            call.asksToWait(wait);
            failure = configured ? new Busy() : new RetryAfterException("The service is busy.", wait);
        }
        return dice.chance(0.2) ? new IllegalStateException("A wrapper.", failure) : failure;
    }

    private static void hang(Hang hang, Dice dice) throws InterruptedException {
        switch (hang) {
            case INTERRUPTIBLE -> Thread.sleep(dice.between(20, 500));
            case SWALLOWS_INTERRUPT -> {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(dice.between(20, 500)));
                Thread.interrupted();
            }
            case IGNORES_INTERRUPT -> {
                long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(STUCK_MILLIS);
                while (end - System.nanoTime() > 0) {
                    LockSupport.parkNanos(end - System.nanoTime());
                    Thread.interrupted();
                }
            }
            case NONE -> {}
        }
    }
}
