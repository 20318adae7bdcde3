package org.eeoutbox.simulation.oracle;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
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
        /** The outbox has called a consumer's bean. It encloses the inbox, the method and the commit of a single call. */
        INVOKE,
        /** The consumer's method itself. */
        CALL,
        /** The outbox has interrupted a thread. */
        INTERRUPT,
        /** A row has been seen in quarantine. */
        QUARANTINED,
        /** The connector has told a node that a partition is no longer its own. */
        REVOKE,
        /** A tenant, whose name is the note, does not exist meanwhile. */
        NO_TENANT,
        /** The relays deliver no parked copies meanwhile. */
        STALL,
        /** From when every node that could take an event has the consumer, until one is about to lose it. */
        DEPLOYED,
        REPUBLISH,
        REPAIR,
        RELEASE,
        SKIP,
        DISCARD,
        ERASE,
        REPLAY,
        REPROCESS,
        PAUSE,
        RESUME,
        /** From when every node knows that a consumer is paused, until an operator is about to resume it. */
        CONSUMER_PAUSED,
        /** A node's life. */
        NODE,
        OUTAGE,
        /** The service that a consumer calls is down meanwhile, for all tenants or for the one that the note names. */
        SERVICE_DOWN,
        /** Offsets do not tell the order of arrival from here on, since the broker has none or has started them again. */
        NO_OFFSETS,
        /** The simulation has made a waiting row due. */
        HURRY,
        /** The simulation has moved the nodes' clock for calls forward. */
        TIME_PASSES,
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

    /** The request to reprocess that it makes, carries out or operates on; null for an original or a parked copy. */
    @Nullable
    UUID request;

    String aggregate = "";
    String node = "";
    volatile String note = "";
    String assignment = "";
    String tenant = "";
    Set<Consumer> consumers = Set.of();
    boolean fromCopy;
    boolean batched;
    boolean diverted;
    Instant rowCreated = Instant.MIN;
    long thread;
    long start;
    Instant startedAt = Instant.MIN;
    volatile long effect;
    volatile boolean throwsItself;
    volatile boolean permanent;

    /** What {@code isLastAttempt()} has told a call; null if it has not asked. */
    volatile @Nullable Boolean lastAttempt;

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

    /** Names the request to reprocess, if it is about one. */
    public Step request(@Nullable UUID request) {
        this.request = request;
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

    /** Marks a call as one with a parked copy, or with a request to reprocess. */
    public Step fromCopy(boolean fromCopy) {
        this.fromCopy = fromCopy;
        return this;
    }

    /** Marks a send as one of a diverted event, whose call stands for the direct one. */
    public Step diverted(boolean diverted) {
        this.diverted = diverted;
        return this;
    }

    /** Marks an invocation as one of a batch. */
    public Step batched(boolean batched) {
        this.batched = batched;
        return this;
    }

    /** Names one node's ownership of one partition. */
    public Step assignment(String assignment) {
        this.assignment = assignment;
        return this;
    }

    /** Names the tenant as which a call runs. */
    public Step as(String tenant) {
        this.tenant = tenant;
        return this;
    }

    /** Names the consumers of a node. */
    public Step with(Set<Consumer> consumers) {
        this.consumers = Set.copyOf(consumers);
        return this;
    }

    /** Adds text for the reader of a history. */
    public Step note(String note) {
        this.note = note;
        return this;
    }

    /** Adds the step to its history. */
    public Step begin() {
        return begin(Thread.currentThread());
    }

    /** The same for something that happens to another thread. */
    public Step begin(Thread affected) {
        thread = affected.threadId();
        startedAt = Instant.now();
        history.add(this);
        return this;
    }

    /** The effect that a call is about to store. */
    public Effect effect() {
        effect = history.tick();
        return new Effect(requireNonNull(consumer), requireNonNull(event), effect);
    }

    /** Notes what {@code isLastAttempt()} has told a call. */
    public Step toldLastAttempt(boolean last) {
        lastAttempt = last;
        return this;
    }

    /** Notes that a call is about to throw an exception of its own. */
    public Step throwsItself() {
        throwsItself = true;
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

    /** Whether both are about one request to reprocess, or neither is about any. */
    boolean hasRequestOf(Step other) {
        return Objects.equals(request, other.request);
    }

    boolean covers(long tick) {
        return start < tick && tick < end;
    }

    @Override
    public String toString() {
        String whose = consumer == null
                ? ""
                : (kind == Kind.CALL
                                        || kind == Kind.INVOKE
                                        || kind == Kind.DEPLOYED
                                        || kind == Kind.CONSUMER_PAUSED
                                        || kind == Kind.SERVICE_DOWN
                                ? ""
                                : "@")
                        + consumer;
        String text = Stream.of(
                        node,
                        kind == Kind.NOTE ? "" : kind.name().toLowerCase(Locale.ROOT),
                        event == null ? aggregate : event.name(),
                        whose,
                        request != null ? "request " + request.toString().substring(32) : fromCopy ? "from a copy" : "",
                        batched ? "in a batch" : "",
                        kind == Kind.INVOKE || kind == Kind.INTERRUPT ? "on thread " + thread : "",
                        assignment,
                        row == null || request != null
                                ? ""
                                : "row " + row.toString().substring(32),
                        note,
                        Boolean.TRUE.equals(lastAttempt) ? "(last attempt)" : "",
                        permanent ? "(permanent)" : "",
                        askedWait == null ? "" : "(asks for " + askedWait + ")")
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
        if (kind == Kind.NOTE
                || kind == Kind.TIME_PASSES
                || kind == Kind.PRODUCE
                || kind == Kind.INTERRUPT
                || kind == Kind.QUARANTINED
                || kind == Kind.REVOKE) {
            return String.format(Locale.ROOT, "%5d       %s", start, text);
        }
        String outcome = isOpen() ? "" : ": " + result.name().toLowerCase(Locale.ROOT);
        return String.format(Locale.ROOT, "%5d-%-5s %s%s", start, isOpen() ? "" : end, text, outcome);
    }
}
