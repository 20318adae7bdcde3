package org.eeoutbox.jms;

import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import javax.naming.CommunicationException;
import javax.naming.ServiceUnavailableException;

/**
 * Warns once if an outgoing channel's connection factory or destination is not in JNDI, which otherwise only the first send would
 * show. An incoming channel needs no such check, since its receiver looks both up at once. Thread-safe.
 */
final class JndiCheck {

    /** WildFly binds a queue that the application defines in parallel with starting its EJBs, so one miss proves nothing. */
    static final Duration SECOND_LOOKUP = Duration.ofSeconds(5);

    private final JmsSettings settings;
    private final Executor background;
    private final LongSupplier nanoClock;
    private boolean pending = true;
    private boolean missed;
    private long missedAt;

    JndiCheck(JmsSettings settings, Executor background, LongSupplier nanoClock) {
        this.settings = settings;
        this.background = background;
        this.nanoClock = nanoClock;
    }

    /** Starts a lookup if one is due. It runs in the background, since a remote JNDI provider may not respond. */
    synchronized void runIfDue() {
        if (pending && (!missed || nanoClock.getAsLong() - missedAt >= SECOND_LOOKUP.toNanos())) {
            pending = false;
            background.execute(this::lookUp);
        }
    }

    private void lookUp() {
        try {
            Provider provider = new Provider(settings);
            if (settings.isJndiDestination() && !settings.destination.contains("{")) {
                provider.jndiDestination(settings.destination);
            }
        } catch (JMSException e) {
            // An outage says nothing about the name.
            if (!(e.getCause() instanceof CommunicationException
                    || e.getCause() instanceof ServiceUnavailableException)) {
                missed(e);
            }
        } catch (RuntimeException | LinkageError brokenClient) {
            // The first send reports that.
        }
    }

    private synchronized void missed(JMSException failure) {
        if (missed) {
            JmsLog.NOT_IN_JNDI.log(settings.channel, failure.getMessage());
        } else {
            missed = true;
            missedAt = nanoClock.getAsLong();
            pending = true;
        }
    }
}
