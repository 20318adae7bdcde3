package org.eeoutbox.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.StatusReporter;
import org.eeoutbox.internal.support.BrokerReceiver;
import org.eeoutbox.internal.support.ReceiveLoop;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** Kafka's part of one subscriber's receive loop. It holds what outlives a failed consumer. */
final class KafkaReceiver implements BrokerReceiver<ReceivedRecord> {

    private final Positions.Channel channel;
    private final ReceiverState state;
    private final RecordQueue queue = new RecordQueue();
    private final Messages messages;

    private KafkaReceiver(ReceiverSettings settings, StatusReporter status, ThreadFactory threads) {
        this.channel = new Positions.Channel(
                settings, new OwnedPartitions(), new TopicIds(settings.channel()), status, new HashMap<>());
        this.state = new ReceiverState(settings, channel.partitions(), status, System::nanoTime);
        this.messages = new Messages(settings, queue, state, threads);
    }

    /** The loader is the one in which Kafka's client finds plug-ins. */
    static ReceiveLoop<?> start(
            ReceiverSettings settings,
            Subscriber<? super Message<Object>> subscriber,
            StatusReporter status,
            ClassLoader loader) {
        // Not managed threads: a server interrupts those when it stops, which is when the last commit is due.
        ThreadFactory threads = work -> {
            Thread thread = new Thread(rootGroup(), work, "outbox-kafka-consumer-" + settings.channel());
            thread.setDaemon(true);
            thread.setContextClassLoader(loader);
            return thread;
        };
        ReceiveLoop<ReceivedRecord> loop = new ReceiveLoop<>(
                new KafkaReceiver(settings, status, threads), subscriber::onNext, subscriber::onError, status);
        subscriber.onSubscribe(new Subscription() {
            @Override
            public void request(long count) {
                loop.request(count);
            }

            @Override
            public void cancel() {
                loop.cancel();
            }
        });
        loop.start(threads);
        return loop;
    }

    /**
     * A thread inherits its creator's group, and so do those of Kafka's client. Open Liberty interrupts the whole group of an
     * application's managed threads, which would fail the last commit and keep the consumer from leaving its group.
     */
    private static ThreadGroup rootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /**
     * Call it during the deployment. Payara reopens an application's jars at the end of that, and if this hits the hundreds of
     * classes that the first poll initializes, they stay unusable.
     */
    static void loadProtocol() {
        try {
            Class.forName("org.apache.kafka.common.protocol.ApiKeys", true, KafkaConsumer.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            // It is not API, and another version of the client may lack it.
        }
    }

    @Override
    public Client open(ReceiveLoop<ReceivedRecord> loop) {
        state.opened();
        Map<String, Object> properties = channel.settings().consumerProperties();
        if (state.hugeRecords().isSearching()) {
            // A failed poll loses all of its records, and they may be too large only together.
            properties.put("max.poll.records", "1");
        }
        return new GroupMember(new KafkaConsumer<>(properties), channel, state, messages, loop::wake);
    }

    @Override
    public @Nullable ReceivedRecord poll() {
        return queue.poll();
    }

    /** A group without members would also lose its offsets after a week. */
    @Override
    public boolean canHoldMessages() {
        return true;
    }

    @Override
    public boolean deliversOnRequest() {
        return true;
    }

    @Override
    public void redeliver(ReceivedRecord record, Throwable failure) {
        if (failure instanceof Error) {
            record.reportBlocked("has failed with " + failure.getClass().getSimpleName());
        }
        record.reread("its subscriber has thrown an exception", failure);
    }

    @Override
    public Failure failed(Throwable failure) {
        return state.failed(failure);
    }

    @Override
    public void close() {
        messages.close();
    }
}
