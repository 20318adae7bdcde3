package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.inject.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.node.Host;
import org.reactivestreams.FlowAdapters;

/**
 * The node of a server, in the background. It has what the kit's {@code relay()} leaves out:
 * delays, timeouts, batches, the relay's log, and Kafka records that are no CloudEvents.
 */
final class Node {

    /** A null value is a tombstone. */
    record KafkaRecord(String topic, String key, String value, List<Header> headers) {}

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, SubmissionPublisher<Message<?>>> connectors = new HashMap<>();
    private final org.eeoutbox.relay.node.Node node;
    private final Future<?> heartbeat;
    private long offset;

    Node(Instance<Object> beans) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        node = org.eeoutbox.relay.node.Node.start(
                new BeanParts(beans.select(ChannelExtension.class).get(), beans), new Host() {
                    @Override
                    public Thread newThread(Runnable task) {
                        Thread thread = new Thread(task);
                        thread.setDaemon(true);
                        thread.setContextClassLoader(loader);
                        return thread;
                    }

                    @Override
                    public boolean hasIncomingConnectors() {
                        return false;
                    }
                });
        node.startConsumers();
        heartbeat = timer.scheduleWithFixedDelay(node::tick, 0, 20, TimeUnit.MILLISECONDS);
    }

    /** The headers are names and values in turn. */
    static KafkaRecord record(String topic, String key, String value, String... headers) {
        List<Header> all = new ArrayList<>();
        for (int i = 0; i < headers.length; i += 2) {
            all.add(new Header(headers[i], headers[i + 1].getBytes(UTF_8)));
        }
        return new KafkaRecord(topic, key, value, all);
    }

    /** Offers records as a connector does. They are in partition 0, with offsets from 0. */
    void receive(String channel, KafkaRecord... records) {
        SubmissionPublisher<Message<?>> connector = connectors.computeIfAbsent(channel, name -> {
            SubmissionPublisher<Message<?>> created = new SubmissionPublisher<>();
            node.delivery().orElseThrow().subscribe(name, FlowAdapters.toPublisher(created), message -> null);
            // The engine subscribes on a thread of its own, and would miss what is submitted earlier.
            Application.waiting().until(created::hasSubscribers);
            return created;
        });
        for (KafkaRecord each : records) {
            RecordMetadata metadata = RecordMetadata.ofKafka(
                    new Coordinates(each.topic(), 0, offset++, 0), each.key().getBytes(UTF_8), each.headers());
            connector.submit(message(each.value(), metadata));
        }
    }

    private static Message<Object> message(String value, RecordMetadata metadata) {
        return new Message<>() {
            @Override
            public Object getPayload() {
                return value == null ? null : value.getBytes(UTF_8);
            }

            @Override
            public CompletionStage<Void> ack() {
                return CompletableFuture.completedStage(null);
            }

            @Override
            public <C> C unwrap(Class<C> type) {
                return type.cast(metadata);
            }
        };
    }

    void stop() {
        heartbeat.cancel(false);
        timer.shutdown();
        node.stop();
    }
}
