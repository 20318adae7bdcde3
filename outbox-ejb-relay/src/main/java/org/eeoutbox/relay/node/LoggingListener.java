package org.eeoutbox.relay.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.FailureText;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.spi.ShardId;
import org.jspecify.annotations.Nullable;

/**
 * Logs what an operator has to know: a change of state once, and a kind of failure at most once a minute for each
 * channel, however many events it affects.
 */
final class LoggingListener implements RelayListener {

    /** A trouble that lasts longer is logged, whatever was logged before. */
    private static final long LASTING_NANOS = Duration.ofSeconds(5).toNanos();

    /** Since when there is trouble, and which kinds of its causes were logged. */
    private record Trouble(long since, Set<String> logged) {}

    private final LongSupplier clock;
    private final LogLimiter limiter;
    private final Function<RelayLog, LogMessage> named;
    private final Map<String, Trouble> troubles = new ConcurrentHashMap<>();

    LoggingListener(LongSupplier nanoClock) {
        this(nanoClock, message -> message);
    }

    /** For a listed store, which each message names. */
    LoggingListener(LongSupplier nanoClock, String store) {
        this(nanoClock, message -> message.inStore(store));
    }

    private LoggingListener(LongSupplier nanoClock, Function<RelayLog, LogMessage> named) {
        this.named = named;
        this.clock = nanoClock;
        this.limiter = new LogLimiter(nanoClock);
    }

    private void limited(RelayLog message, String kind, Object... parts) {
        String more = limiter.admit(message.name() + ' ' + kind);
        if (more != null) {
            Object[] all = Arrays.copyOf(parts, parts.length + 1);
            all[parts.length] = more;
            named.apply(message).log(all);
        }
    }

    /** What to append to the message of a trouble; null if this kind of cause was logged before, or is held back. */
    private @Nullable String begun(String name, String kind) {
        Trouble trouble = troubles.computeIfAbsent(
                name, ignored -> new Trouble(clock.getAsLong(), ConcurrentHashMap.newKeySet()));
        if (trouble.logged().contains(kind)) {
            return null;
        }
        String more = limiter.admit(name + ' ' + kind);
        if (more == null && clock.getAsLong() - trouble.since() > LASTING_NANOS) {
            more = "";
        }
        if (more != null) {
            trouble.logged().add(kind);
        }
        return more;
    }

    /** Whether the end of a trouble is to be logged, since its start was. */
    private boolean ended(String name) {
        Trouble trouble = troubles.remove(name);
        return trouble != null && !trouble.logged().isEmpty();
    }

    @Override
    public void failed(OutboxEvent event, Throwable cause) {
        String kind = event.channel() + ' ' + cause.getClass().getName();
        limited(RelayLog.SEND_FAILED, kind, event.channel(), event.id(), FailureText.withRootCause(cause));
    }

    @Override
    public void postponed(OutboxEvent event, int attempts, Duration delay) {
        limited(RelayLog.POSTPONED, event.channel(), event.channel(), event.id(), attempts, delay);
    }

    @Override
    public void quarantined(OutboxEvent event, int attempts, String kind) {
        limited(RelayLog.QUARANTINED, event.channel(), event.channel(), event.id(), LogText.count(attempts, "attempt"), kind);
    }

    @Override
    public void paused(String channel, Duration delay, Throwable cause) {
        String more = begun(RelayLog.PAUSED.name() + ' ' + channel, FailureText.classes(cause));
        if (more != null) {
            named.apply(RelayLog.PAUSED).log(channel, FailureText.withRootCause(cause), more);
        }
    }

    @Override
    public void resumed(String channel) {
        if (ended(RelayLog.PAUSED.name() + ' ' + channel)) {
            named.apply(RelayLog.RESUMED).log(channel);
        }
    }

    @Override
    public void holdEnded(ShardId shard, int unanswered) {
        limited(RelayLog.HOLD_ENDED, shard.channel(), shard.channel(), unanswered, shard.shard());
    }

    @Override
    public void ackedTooLate(OutboxEvent event) {
        limited(RelayLog.ACKED_TOO_LATE, event.channel(), event.channel(), event.id());
    }

    @Override
    public void settledElsewhere(ShardId shard, int events) {
        limited(RelayLog.SETTLED_ELSEWHERE, shard.channel(), shard.channel(), events);
    }

    @Override
    public void storeFailed(Throwable cause) {
        String more = begun(RelayLog.STORE_FAILED.name(), FailureText.classes(cause) + sqlState(cause));
        if (more != null) {
            named.apply(RelayLog.STORE_FAILED).log(cause, reason(cause), more);
        }
    }

    /** A driver has one class for a full disk and for a lost connection. */
    private static String sqlState(Throwable cause) {
        return Causes.of(cause)
                .filter(SQLException.class::isInstance)
                .findFirst()
                .map(each -> " " + ((SQLException) each).getSQLState())
                .orElse("");
    }

    /** What a server's pool wraps says nothing itself. */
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
            named.apply(RelayLog.WORKER_FAILED).log(cause, channel, more);
        }
    }

    @Override
    public void stoppedUnanswered(String channel, int events) {
        named.apply(RelayLog.STOPPED_UNANSWERED).log(channel, events);
    }
}
