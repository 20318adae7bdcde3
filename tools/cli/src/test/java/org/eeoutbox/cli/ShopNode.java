package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.RetryAfterException;
import org.eeoutbox.jpa.capture.PlainCapture;
import org.eeoutbox.jpa.retention.ReadEvents;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.jpa.store.relay.JdbcOutboxStore;
import org.eeoutbox.relay.engine.Destinations;
import org.eeoutbox.relay.engine.Relay;
import org.eeoutbox.relay.engine.RelayConfig;
import org.eeoutbox.relay.engine.RelayListener;
import org.eeoutbox.relay.engine.RelayRuntime;
import org.eeoutbox.relay.engine.SendResult;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/** An application with the real capture, store and relay. Its broker is a list, and the relay runs only on request. */
final class ShopNode {

    private static final String CHANNEL = "orders";
    private static final int SHARDS = 1;
    private static final Duration DELAY = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final RelayConfig CONFIG = new RelayConfig(
            100, 1 << 20, TIMEOUT, TIMEOUT, DELAY, DELAY, 1, new RelayConfig.Retry(1, DELAY, DELAY), Map.of());

    final List<OutboxEvent> topic = new CopyOnWriteArrayList<>();
    final List<Throwable> outages = new CopyOnWriteArrayList<>();
    volatile boolean brokerAvailable = true;
    volatile Duration requestedWait = Duration.ZERO;
    volatile int maxBytes = Integer.MAX_VALUE;

    private final DataSource source;

    ShopNode(DataSource source) {
        this.source = source;
    }

    UUID fire(String order, String json) throws SQLException {
        return commit(placed(order).json(json));
    }

    UUID schedule(String order) throws SQLException {
        return commit(placed(order)
                .json("{}")
                .unordered()
                .availableAfter(Duration.ofDays(1))
                .cancellable());
    }

    UUID fireEncrypted(String order, String keys) throws SQLException {
        byte[] payload = AesGcmProtector.withKeys(keys).protect("{}".getBytes(UTF_8));
        return commit(placed(order).payload(payload).contentType(AesGcmProtector.CONTENT_TYPE));
    }

    private static OutboxMessage.Builder placed(String order) {
        return OutboxMessage.about("order", order).type("order.placed");
    }

    private UUID commit(OutboxMessage.Builder message) throws SQLException {
        return new PlainCapture(source, schema(), CHANNEL, SHARDS).commit(message.build());
    }

    List<UUID> published() {
        return topic.stream().map(OutboxEvent::id).toList();
    }

    /** Runs the relay until nothing is publishable. */
    void drain() {
        JdbcOutboxStore store = store();
        relayUntil(() -> store.pending(Set.of(CHANNEL)).isEmpty());
    }

    void relayUntil(Callable<Boolean> condition) {
        RelayRuntime runtime = new RelayRuntime(
                Thread::new,
                System::nanoTime,
                () -> 0.5,
                (event, cause) -> cause instanceof IOException ? Trouble.CHANNEL : Trouble.PERMANENT,
                List.of(new Outages()));
        Relay relay = new Relay(
                store(),
                Destinations.all(chains -> (row, result) -> result.accept(publish(row.event()))),
                Set.of(CHANNEL),
                CONFIG,
                runtime);
        relay.start();
        try {
            await().atMost(TIMEOUT).pollInterval(DELAY).until(() -> {
                relay.heartbeat();
                return condition.call();
            });
        } finally {
            relay.stop(TIMEOUT);
        }
    }

    /** Starts as with {@code outbox.relay=external}. */
    ReadEvents trackSlot(String slot, String publication) {
        ReadEvents reader = new ReadEvents(
                source,
                schema(),
                new ReadEvents.Tables(Set.of(CHANNEL), SHARDS, Duration.ofDays(1)),
                new ReaderSettings(slot, publication),
                System::nanoTime);
        reader.open();
        return reader;
    }

    private SendResult publish(OutboxEvent event) {
        if (!brokerAvailable) {
            return new SendResult.Refused(new IOException("Connection refused"));
        }
        if (!requestedWait.isZero()) {
            return new SendResult.Decided(
                    SendResult.Decided.Kind.WAIT,
                    "Mailer.send",
                    new RetryAfterException("Too many requests", requestedWait),
                    Optional.of(requestedWait));
        }
        if (event.message().payload().orElseThrow().length > maxBytes) {
            return new SendResult.Refused(new IllegalArgumentException("Record too large"));
        }
        topic.add(event);
        return SendResult.ACKED;
    }

    private JdbcOutboxStore store() {
        return new JdbcOutboxStore(source, schema(), SHARDS, true);
    }

    private Schema schema() {
        return new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT);
    }

    private final class Outages implements RelayListener {
        @Override
        public void paused(String channel, Duration delay, Throwable cause) {
            outages.add(cause);
        }

        @Override
        public void storeFailed(Throwable cause) {
            outages.add(cause);
        }
    }
}
