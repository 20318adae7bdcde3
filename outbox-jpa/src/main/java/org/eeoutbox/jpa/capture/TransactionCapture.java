package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.internal.relay.CapturedEvents;
import org.eeoutbox.jpa.provider.JpaProvider;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.spi.ShardId;

/**
 * The events of one transaction, and the two steps that write them when it commits (contributing/internals.md, "When things
 * run at commit"):
 *
 * <ol>
 *   <li>the early step, before the provider's own flush, writes what has been fired by then;
 *   <li>the net, after that flush, writes what the flush itself has fired, and turns a failure into a rollback.
 * </ol>
 *
 * <p>Used by the transaction's thread only.
 */
final class TransactionCapture implements CapturedEvents, Synchronization {

    private static final int MOST_ROUNDS = 100;

    private final FiredEvents events = new FiredEvents();

    private final EntityManager em;
    private final BiFunction<TransactionSql, List<PendingEvent>, EventWriter> writer;
    private final TransactionSynchronizationRegistry registry;
    private Runnable afterCommit = () -> {};

    private boolean busy;
    private boolean ended;
    private RuntimeException failure;
    private OptionalLong commitStart = OptionalLong.empty();

    TransactionCapture(
            EntityManager em,
            BiFunction<TransactionSql, List<PendingEvent>, EventWriter> writer,
            TransactionSynchronizationRegistry registry) {
        this.em = em;
        this.writer = writer;
        this.registry = registry;
    }

    /**
     * Registers both steps. Some servers run a step at once if the transaction is ending already; the net comes later.
     */
    void register(Runnable earlyStep, Runnable afterCommit) {
        this.afterCommit = afterCommit;
        ended = true;
        registry.registerInterposedSynchronization(this);
        ended = false;
        busy = true;
        try {
            earlyStep.run();
        } finally {
            busy = false;
        }
    }

    /** The place after all events so far, and before all later ones. */
    int nextPlace() {
        return events.nextPlace();
    }

    /** Adds an event before those that were added since {@link #nextPlace} returned its place. */
    void add(PendingEvent event, int place) {
        if (ended) {
            registry.setRollbackOnly();
            throw new OutboxTransactionRequiredException(
                    "The event " + event.message().type()
                            + " was fired too late in its transaction's commit. The transaction is rolled back;"
                            + " fire the event before the commit begins.");
        }
        events.add(event, place);
    }

    /** Drops an aggregate's scheduled events of a type that are not written yet, and returns their number. */
    int cancel(Aggregate aggregate, String type) {
        return events.cancel(aggregate, type);
    }

    /** An exception would be swallowed here and the transaction would commit, so it is kept for the net. */
    void early() {
        if (busy || ended || failure != null) {
            return;
        }
        busy = true;
        if (commitStart.isEmpty()) {
            commitStart = OptionalLong.of(System.nanoTime());
        }
        JpaProvider provider = null;
        try {
            provider = JpaProvider.of(em);
            writeUntilNothingNewIsFired();
        } catch (RuntimeException | Error e) {
            failure = e instanceof RuntimeException known ? known : new OutboxCaptureException(describe(e), e);
            registry.setRollbackOnly();
            if (provider != null) {
                provider.dropPendingLocks();
            }
        } finally {
            busy = false;
        }
    }

    List<OutboxMessage> messages() {
        return events.stream()
                .map(event -> event.message().toBuilder()
                        .channel(event.shard().channel())
                        .build())
                .toList();
    }

    boolean hasUnwritten() {
        return events.hasUnwritten();
    }

    void writeUntilNothingNewIsFired() {
        int rounds = 0;
        do {
            rounds = flushUntilNothingNewIsFired(rounds);
            if (hasUnwritten()) {
                write(pending -> writer.apply(TransactionSql.early(em), pending).persist(em, pending));
            }
        } while (hasUnwritten());
    }

    /** No Error may come out: on Payara it would leave the transaction open. */
    private void write(Consumer<List<PendingEvent>> how) {
        try {
            events.write(how);
        } catch (OutboxCaptureException e) {
            throw e;
        } catch (Exception | Error e) {
            throw new OutboxCaptureException(describe(e), e);
        }
    }

    /**
     * The transaction must hold all locks of its own before it takes those of the counters, or two could deadlock. What
     * is wrong with the application's own data shows here, and reaches the caller as it would without the outbox.
     */
    private int flushUntilNothingNewIsFired(int rounds) {
        int before;
        int round = rounds;
        do {
            if (++round > MOST_ROUNDS) {
                throw new OutboxCaptureException("Each flush of the transaction fires further outbox events; after "
                        + MOST_ROUNDS + " rounds the outbox stopped. Check entity listeners that fire events.");
            }
            before = events.size();
            em.flush();
        } while (events.size() > before);
        JpaProvider.of(em).takePendingLocks();
        return round;
    }

    @Override
    public void beforeCompletion() {
        if (ended) {
            return;
        }
        ended = true;
        if (failure != null) {
            throw failure;
        }
        if (!hasUnwritten() || registry.getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK) {
            return;
        }
        write(pending -> writer.apply(TransactionSql.late(em), pending).write(pending));
    }

    @Override
    public void afterCompletion(int status) {
        ended = true;
        if (status == Status.STATUS_COMMITTED) {
            afterCommit.run();
        }
    }

    /** Without the message of the cause: a driver may quote the row, and so the payload, in it. */
    private String describe(Throwable e) {
        String types = events.stream()
                .map(event -> event.message().type())
                .distinct()
                .limit(5)
                .collect(Collectors.joining(", "));
        return "The transaction is rolled back: its " + events.size() + " outbox event(s) of type " + types
                + " could not be written (" + e.getClass().getName() + "). See the cause.";
    }

    @Override
    public List<Captured> events() {
        return events.stream()
                .map(event -> new Captured(event.id(), event.shard(), event.isDelayed()))
                .toList();
    }

    @Override
    public int count() {
        return events.size();
    }

    @Override
    public Optional<Duration> commitTime() {
        return commitStart.isEmpty()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(System.nanoTime() - commitStart.getAsLong()));
    }

    @Override
    public Set<ShardId> shards() {
        Set<ShardId> shards = new LinkedHashSet<>();
        events.stream().forEach(event -> shards.add(event.shard()));
        return shards;
    }
}
