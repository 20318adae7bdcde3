package org.eeoutbox.simulation.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Something that began and ended at two ticks of its history's clock. Described by one thread, and then begun. */
public final class Step {

    /** The end of a step that has not ended. */
    static final long OPEN = Long.MAX_VALUE;

    /** What has happened. */
    public enum Kind {
        PRODUCE,
        /** From the broker's delivery to the ack or nack. */
        RECEIVE,
        /** From the relay's delivery of a row to its result. */
        SEND,
        /** The same for a row that an operator has replayed, or republished after a skip. */
        RESEND,
        CALL,
        /** From when every node that could take an event has the consumer, until one is about to lose it. */
        DEPLOYED,
        REPUBLISH,
        REPAIR,
        RELEASE,
        SKIP,
        DISCARD,
        ERASE,
        REPLAY,
        PAUSE,
        RESUME,
        /** A node's life. */
        NODE,
        OUTAGE,
        /** Offsets do not tell the order of arrival from here on, since the broker has none or has started them again. */
        NO_OFFSETS,
        /** The simulation has made a waiting row due. */
        HURRY,
        /** Only for the reader of a history. */
        NOTE
    }

    /** How a step has ended. An operation that has thrown has an unknown result. */
    public enum Result {
        OK,
        FAILED,
        UNKNOWN
    }

    final Kind kind;
    private final History history;

    @Nullable
    Event event;

    /** Who is called, or whose parked copy it is about; null for an original. */
    @Nullable
    Consumer consumer;

    @Nullable
    UUID row;

    String aggregate = "";
    String node = "";
    String note = "";
    boolean fromCopy;
    Instant rowCreated = Instant.MIN;
    long thread;
    long start;
    Instant startedAt = Instant.MIN;
    volatile boolean permanent;
    volatile @Nullable Duration askedWait;
    volatile Result result = Result.UNKNOWN;
    volatile Instant endedAt = Instant.MAX;
    volatile long end = OPEN;

    Step(Kind kind, History history) {
        this.kind = kind;
        this.history = history;
    }

    /** Names the event, and so its aggregate. */
    public Step of(Event event) {
        this.event = event;
        return aggregate(event.aggregate());
    }

    /** Names the aggregate. */
    public Step aggregate(String aggregate) {
        this.aggregate = aggregate;
        return this;
    }

    /** Names who is called, or whose parked copy the step is about. */
    public Step consumer(@Nullable Consumer consumer) {
        this.consumer = consumer;
        return this;
    }

    /** Names the outbox's row. */
    public Step row(UUID row) {
        this.row = row;
        return this;
    }

    /** Gives the time that the row has as its {@code occurred_at}. */
    public Step rowCreated(Instant time) {
        this.rowCreated = time;
        return this;
    }

    /** Names the node, which has a new name after each restart. */
    public Step on(String node) {
        this.node = node;
        return this;
    }

    /** Marks a call as one with a parked copy. */
    public Step fromCopy(boolean fromCopy) {
        this.fromCopy = fromCopy;
        return this;
    }

    /** Adds text for the reader of a history. */
    public Step note(String note) {
        this.note = note;
        return this;
    }

    /** Adds the step to its history. */
    public Step begin() {
        thread = Thread.currentThread().getId();
        startedAt = Instant.now();
        history.add(this);
        return this;
    }

    /** Notes that a call is about to report a permanent failure. */
    public Step failsForGood() {
        permanent = true;
        return this;
    }

    /** Notes that a call is about to ask for a wait. */
    public Step asksToWait(Duration time) {
        askedWait = time;
        return this;
    }

    /** Ends the step. */
    public void end(Result result) {
        this.result = result;
        endedAt = Instant.now();
        end = history.tick();
    }

    /** Whether it has begun and not ended. */
    public boolean isOpen() {
        return end == OPEN;
    }

    boolean isSend() {
        return kind == Kind.SEND || kind == Kind.RESEND;
    }

    boolean isAbout(Event other) {
        return other.equals(event);
    }

    boolean covers(long tick) {
        return start < tick && tick < end;
    }

    @Override
    public String toString() {
        String whose = consumer == null ? "" : (kind == Kind.CALL || kind == Kind.DEPLOYED ? "" : "@") + consumer;
        String text = Stream.of(
                        node,
                        kind == Kind.NOTE ? "" : kind.name().toLowerCase(Locale.ROOT),
                        event == null ? aggregate : event.name(),
                        whose,
                        fromCopy ? "from a copy" : "",
                        row == null ? "" : "row " + row.toString().substring(32),
                        note,
                        permanent ? "(permanent)" : "",
                        askedWait == null ? "" : "(asks for " + askedWait + ")")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
        if (kind == Kind.NOTE || kind == Kind.PRODUCE) {
            return String.format(Locale.ROOT, "%5d       %s", start, text);
        }
        String outcome = isOpen() ? "" : ": " + result.name().toLowerCase(Locale.ROOT);
        return String.format(Locale.ROOT, "%5d-%-5s %s%s", start, isOpen() ? "" : end, text, outcome);
    }
}
