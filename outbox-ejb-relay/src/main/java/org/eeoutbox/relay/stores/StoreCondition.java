package org.eeoutbox.relay.stores;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.log.LogLimiter;
import org.eeoutbox.internal.log.LogText;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.eeoutbox.relay.RelayLog;
import org.eeoutbox.relay.engine.FailureText;

/** What the polls of one store have shown. Logs each kind of failure once a minute, and the recovery. Thread-safe. */
final class StoreCondition {

    private final String name;
    private final LogLimiter limiter;
    private volatile StoreStatus status;
    private boolean logged;

    StoreCondition(String name, LongSupplier nanoClock) {
        this.name = name;
        this.limiter = new LogLimiter(nanoClock);
        this.status = new StoreStatus(name, State.STARTING, Optional.empty(), Map.of());
    }

    /** Without the backlog. */
    StoreStatus status() {
        return status;
    }

    synchronized void works() {
        status = new StoreStatus(name, State.AVAILABLE, Optional.empty(), Map.of());
        if (logged) {
            logged = false;
            RelayLog.STORE_AVAILABLE.log(name);
        }
    }

    synchronized void failed(Throwable cause) {
        if (cause instanceof OutboxConfigurationException) {
            String advice = String.valueOf(cause.getMessage());
            status = new StoreStatus(name, State.MISCONFIGURED, Optional.of(advice), Map.of());
            log(RelayLog.STORE_MISCONFIGURED, advice);
        } else {
            status = unavailable(cause);
            log(RelayLog.STORE_UNAVAILABLE, FailureText.withRootCause(cause));
        }
    }

    /** Only the log has the messages, since a driver's may quote its URL. */
    StoreStatus unavailable(Throwable cause) {
        return unavailable("Its database fails (" + FailureText.classes(cause) + "); the log has the details.");
    }

    private StoreStatus unavailable(String problem) {
        return new StoreStatus(name, State.UNAVAILABLE, Optional.of(problem), Map.of());
    }

    /** May be called again and again while one poll hangs. */
    synchronized void hangs(Duration time) {
        String problem = "Its database has not responded for more than " + LogText.of(time) + ".";
        StoreStatus hanging = unavailable(problem);
        if (!hanging.equals(status)) {
            status = hanging;
            log(RelayLog.STORE_UNAVAILABLE, problem);
        }
    }

    private void log(RelayLog message, String reason) {
        String more = limiter.admit(message.name());
        if (more != null) {
            logged = true;
            message.log(name, reason, more);
        }
    }
}
