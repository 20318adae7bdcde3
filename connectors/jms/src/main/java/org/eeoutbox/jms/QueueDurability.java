package org.eeoutbox.jms;

import static org.eeoutbox.internal.reflect.Reflection.tryCall;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Finds out whether the broker forgets a channel's queue at a restart. JMS cannot ask that, but Artemis's client can. Thread-safe. */
final class QueueDurability {

    private static final long RETRY_NANOS = Duration.ofMinutes(1).toNanos();

    private final JmsSettings settings;
    private final AtomicLong dueAt = new AtomicLong(System.nanoTime());
    private volatile boolean known;
    private volatile Optional<String> warning = Optional.empty();

    QueueDurability(JmsSettings settings) {
        this.settings = settings;
        this.known = settings.topic || settings.destination.contains("{");
    }

    /** Asks the broker on another thread, until that has answered once. */
    Optional<String> warning() {
        long due = dueAt.get();
        if (!known && System.nanoTime() - due >= 0 && dueAt.compareAndSet(due, System.nanoTime() + RETRY_NANOS)) {
            ServerThreads.factory().newThread(this::ask).start();
        }
        return warning;
    }

    private void ask() {
        try {
            Provider provider = new Provider(settings);
            try (Connection connection = provider.connect();
                    Session session = connection.createSession()) {
                Object name = tryCall(provider.destination(session, settings.destination), "getSimpleAddress");
                Object unpooled = Objects.requireNonNullElse(tryCall(session, "getSessionInternal"), session);
                Object queue = tryCall(tryCall(unpooled, "getCoreSession"), "queueQuery", name);
                known = true;
                if (Boolean.TRUE.equals(tryCall(queue, "isExists"))
                        && Boolean.FALSE.equals(tryCall(queue, "isDurable"))) {
                    warning = Optional.of("its queue is not durable, so the broker's restart loses events");
                    JmsLog.NOT_DURABLE.log(settings.destination, settings.channel);
                }
            }
        } catch (JMSException | RuntimeException unavailable) {
            // The first send reports that.
        }
    }
}
