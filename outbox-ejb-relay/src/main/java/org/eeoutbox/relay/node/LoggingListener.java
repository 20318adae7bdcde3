package org.eeoutbox.relay.node;

import static org.eeoutbox.relay.EventNames.channel;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.consumer.RepeatedFailures;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.trace.ParentSpan;
import org.eeoutbox.relay.EventNames;
import org.eeoutbox.relay.RecoveryLog;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.SendResult.Decided;
import org.eeoutbox.relay.engine.SettledFailure;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Logs each change of state once, and each kind of failure at most once a minute per channel, however many events it affects.
 * Thread-safe.
 */
@NullMarked
final class LoggingListener implements RelayListener {

    /** An outage that lasts longer is logged even if the limiter suppresses it. */
    private static final long LASTING_NANOS = Duration.ofSeconds(5).toNanos();

    private static final Pattern UUID_TEXT = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The start of an outage, and the kinds of causes that have been logged for it. */
    private record Outage(long since, Set<String> logged) {}

    private final LongSupplier clock;
    private final LogLimiter limiter;
    private final UnaryOperator<LogMessage> named;
    private final EventNames names;
    private final RecoveryLog recoveries;
    private final Map<String, Outage> outages = new ConcurrentHashMap<>();

    LoggingListener(LongSupplier nanoClock, EventNames names) {
        this(nanoClock, names, message -> message);
    }

    /** For a listed store, which each message names. */
    LoggingListener(LongSupplier nanoClock, EventNames names, String store) {
        this(nanoClock, names, message -> RelayLog.inStore(message, store));
    }

    private LoggingListener(LongSupplier nanoClock, EventNames names, UnaryOperator<LogMessage> named) {
        this.named = named;
        this.names = names;
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
        this.recoveries = new RecoveryLog(named.apply(RecoveryLog.RECOVERED), limiter);
    }

    /** Returns whether the message was logged. */
    private boolean limited(RelayLog message, String kind, Object... parts) {
        String more = limiter.admit(message.name() + ' ' + kind);
        if (more != null) {
            Object[] all = Arrays.copyOf(parts, parts.length + 1);
            all[parts.length] = more;
            named.apply(message).log(all);
        }
        return more != null;
    }

    private void logFailure(OutboxEvent row, RelayLog message, String kind, Object... parts) {
        ParentSpan.of(row.message().headers()).run(() -> {
            if (limited(message, kind, parts)) {
                recoveries.named(row.id());
            }
        });
    }

    /** Returns the suffix of an outage's message, or null if this kind of cause has been logged or is suppressed. */
    private @Nullable String begun(String name, String kind) {
        Outage outage =
                outages.computeIfAbsent(name, ignored -> new Outage(clock.getAsLong(), ConcurrentHashMap.newKeySet()));
        if (outage.logged().contains(kind)) {
            return null;
        }
        String more = limiter.admit(name + ' ' + kind);
        if (more == null && clock.getAsLong() - outage.since() > LASTING_NANOS) {
            more = "";
        }
        if (more != null) {
            outage.logged().add(kind);
        }
        return more;
    }

    /** Returns whether to log the end of an outage, which is so if its start was logged. */
    private boolean ended(String name) {
        Outage outage = outages.remove(name);
        return outage != null && !outage.logged().isEmpty();
    }

    @Override
    public void failed(OutboxEvent event, Throwable cause) {
        String kind = event.channel() + ' ' + cause.getClass().getName();
        logFailure(
                event,
                RelayLog.SEND_FAILED,
                kind,
                channel(event.channel()),
                names.of(event),
                FailureText.withRootCause(cause));
    }

    /** Nothing was sent. The failure is logged when it is known what follows from it. */
    @Override
    public void consumerFailed(OutboxEvent event, Throwable cause) {}

    @Override
    public void failureSettled(SettledFailure failure) {
        OutboxEvent row = failure.event();
        Optional<String> consumer = failure.decision().flatMap(Decided::consumer);
        String kind = row.channel()
                + ' '
                + consumer.orElse("")
                + ' '
                + failure.stored().kind();
        String what = whatFailed(row, consumer);
        Optional<Duration> delay = failure.delay();
        if (delay.isEmpty()) {
            String attempts = LogText.count(failure.attempts(), "attempt");
            logFailure(row, RelayLog.QUARANTINED, kind, what, attempts, cause(failure), idForCommand(row));
        } else if (RepeatedFailures.isLogged(failure.attempts())) {
            logFailure(row, RelayLog.POSTPONED, kind, what, failure.attempts(), delay.get(), cause(failure));
        }
    }

    private String whatFailed(OutboxEvent row, Optional<String> consumer) {
        String where = consumer.or(() -> parkedFor(row))
                .map(name -> " in the consumer '" + name + "'")
                .orElse("");
        return "Event " + names.of(row) + " of channel '" + EventNames.origin(row.channel()) + "' failed" + where;
    }

    private static Optional<String> parkedFor(OutboxEvent row) {
        return ParkingChannel.parse(row.channel()).map(ParkingChannel::consumer);
    }

    /** Operators paste the command into a shell, so another producer's id stands there only if it is a UUID. */
    private static String idForCommand(OutboxEvent row) {
        String own = EventNames.idOf(row);
        return UUID_TEXT.matcher(own).matches() ? own : row.id().toString();
    }

    @Override
    public void recovered(OutboxEvent row) {
        logRecovery(row, recoveries.forget(row.id()));
    }

    /** A send that fails during an outage leaves no mark in its row. */
    @Override
    public void acked(OutboxEvent row, long nanos) {
        if (recoveries.forget(row.id())) {
            logRecovery(row, /* wasNamed= */ true);
        }
    }

    @Override
    public void replayed(OutboxEvent row, long nanos) {
        acked(row, nanos);
    }

    private void logRecovery(OutboxEvent row, boolean wasNamed) {
        ParentSpan.of(row.message().headers())
                .run(() -> recoveries.log(
                        wasNamed,
                        names.of(row),
                        EventNames.origin(row.channel()),
                        parkedFor(row).orElse(null)));
    }

    /**
     * The class is enough where OUTBOX-210 or OUTBOX-323 has the message. Neither is logged for a local delivery that has failed before
     * a method was called.
     */
    private static String cause(SettledFailure failure) {
        return failure.decision()
                .filter(decision -> !decision.namesMethod())
                .map(decision -> FailureText.withRootCause(decision.cause()))
                .orElse(failure.stored().kind());
    }

    @Override
    public void paused(String channel, Duration delay, Throwable cause) {
        String more = begun(RelayLog.PAUSED.name() + ' ' + channel, FailureText.classes(cause));
        if (more != null) {
            named.apply(RelayLog.PAUSED).log(channel(channel), FailureText.withRootCause(cause), more);
        }
    }

    @Override
    public void resumed(String channel) {
        if (ended(RelayLog.PAUSED.name() + ' ' + channel)) {
            named.apply(RelayLog.RESUMED).log(channel(channel));
        }
    }

    @Override
    public void holdEnded(ShardId shard, int unanswered) {
        limited(
                RelayLog.HOLD_ENDED,
                shard.channel(),
                channel(shard.channel()),
                LogText.count(unanswered, "event"),
                shard.shard());
    }

    @Override
    public void ackedTooLate(OutboxEvent event) {
        limited(RelayLog.ACKED_TOO_LATE, event.channel(), channel(event.channel()), names.of(event));
    }

    @Override
    public void settledElsewhere(ShardId shard, int events) {
        limited(RelayLog.SETTLED_ELSEWHERE, shard.channel(), channel(shard.channel()), events);
    }

    @Override
    public void storeFailed(Throwable cause) {
        String more = begun(RelayLog.STORE_FAILED.name(), FailureText.classes(cause) + sqlState(cause));
        if (more != null) {
            named.apply(RelayLog.STORE_FAILED).log(cause, FailureText.withRootCause(reason(cause)), more);
        }
    }

    /** Tells a full disk from a lost connection, for which a driver throws the same class. */
    private static String sqlState(Throwable cause) {
        return Causes.of(cause)
                .filter(SQLException.class::isInstance)
                .findFirst()
                .map(each -> " " + ((SQLException) each).getSQLState())
                .orElse("");
    }

    /** Skips the reflection wrappers of a server's pool, which have no message. */
    private static Throwable reason(Throwable cause) {
        return Causes.of(cause)
                .dropWhile(each -> each.getCause() != null
                        && (each instanceof UndeclaredThrowableException || each instanceof InvocationTargetException))
                .findFirst()
                .orElse(cause);
    }

    @Override
    public void storeRecovered() {
        if (ended(RelayLog.STORE_FAILED.name())) {
            named.apply(RelayLog.STORE_RECOVERED).log();
        }
    }

    @Override
    public void workerFailed(String channel, Throwable cause) {
        String more = limiter.admit(RelayLog.WORKER_FAILED.name() + ' ' + channel);
        if (more != null) {
            named.apply(RelayLog.WORKER_FAILED).log(cause, channel(channel), more);
        }
    }

    @Override
    public void stoppedUnanswered(String channel, int events) {
        named.apply(RelayLog.STOPPED_UNANSWERED).log(channel(channel), events);
    }
}
