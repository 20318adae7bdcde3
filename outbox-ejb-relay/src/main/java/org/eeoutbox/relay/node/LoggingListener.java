package org.eeoutbox.relay.node;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.log.Causes;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogMessage;
import org.eeoutbox.internal.log.LogText;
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

    /** The start of an outage, and the kinds of causes that have been logged for it. */
    private record Outage(long since, Set<String> logged) {}

    private final LongSupplier clock;
    private final LogLimiter limiter;
    private final Function<RelayLog, LogMessage> named;
    private final Map<String, Outage> outages = new ConcurrentHashMap<>();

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
        limited(RelayLog.SEND_FAILED, kind, event.channel(), event.id(), FailureText.withRootCause(cause));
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
        if (delay.isPresent()) {
            limited(RelayLog.POSTPONED, kind, what, failure.attempts(), delay.get(), cause(failure));
        } else {
            String attempts = LogText.count(failure.attempts(), "attempt");
            limited(RelayLog.QUARANTINED, kind, what, attempts, cause(failure), row.id());
        }
    }

    /** A parked copy is named by the id and the channel that its consumer has seen. */
    private static String whatFailed(OutboxEvent row, Optional<String> consumer) {
        Optional<ParkingChannel> parking = ParkingChannel.parse(row.channel());
        String id = parking.map(any -> row.message().headers().get(ParkingChannel.ORIGINAL_ID))
                .orElse(row.id().toString());
        String channel = parking.map(ParkingChannel::channel).orElse(row.channel());
        String where = consumer.or(() -> parking.map(ParkingChannel::consumer))
                .map(name -> " in the consumer '" + name + "'")
                .orElse("");
        return "Event " + id + " of channel '" + channel + "' failed" + where;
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
            named.apply(RelayLog.WORKER_FAILED).log(cause, channel, more);
        }
    }

    @Override
    public void stoppedUnanswered(String channel, int events) {
        named.apply(RelayLog.STOPPED_UNANSWERED).log(channel, events);
    }
}
