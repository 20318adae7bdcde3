package com.example.ledger;

import io.smallrye.mutiny.helpers.test.AssertSubscriber;
import io.smallrye.reactive.messaging.connector.OutboundConnector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.spi.Connector;

/** Appends to a list. After a nack it cancels its channel, as some real connectors do. */
@ApplicationScoped
@Connector(LedgerConnector.NAME)
public class LedgerConnector implements OutboundConnector {

    public static final String NAME = "ledger-not-kafka";

    public record Entry(Map<String, String> attributes) {}

    /** The broker. */
    @Singleton
    public static class Ledger {
        public final List<Entry> entries = new CopyOnWriteArrayList<>();
        public final AtomicInteger connections = new AtomicInteger();
        public volatile boolean incompatible;
    }

    @Inject
    Ledger ledger;

    public void close() {
        if (ledger.incompatible) {
            throw new NoSuchMethodError("close");
        }
        ledger.connections.decrementAndGet();
    }

    @Override
    public Flow.Subscriber<? extends Message<?>> getSubscriber(Config config) {
        boolean sync = config.getValue("sync", Boolean.class);
        ledger.connections.incrementAndGet();
        return new AssertSubscriber<Message<?>>(Long.MAX_VALUE) {
            @Override
            public synchronized void onItem(Message<?> message) {
                Entry entry = message.getMetadata(Entry.class).orElseThrow();
                if (!sync || "invalid".equals(entry.attributes().get("subject"))) {
                    cancel();
                    message.nack(new IllegalStateException(new IllegalArgumentException("invalid entry")));
                } else {
                    ledger.entries.add(entry);
                    message.ack();
                }
            }
        };
    }
}
