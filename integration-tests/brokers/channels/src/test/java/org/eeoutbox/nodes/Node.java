package org.eeoutbox.nodes;

import jakarta.enterprise.inject.se.SeContainer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.IncomingStatus;
import org.eeoutbox.internal.relay.StalledConsumer;
import org.eeoutbox.jpa.inbox.WithoutInbox;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.testing.internal.RelayContainer;

/** An application in Weld SE with one typed consumer, on the channel "steps". Several can run in one JVM. */
final class Node implements AutoCloseable {

    /** An aggregate's event, numbered from 1. */
    public record Step(String aggregate, int number) {
        String json() {
            return "{\"aggregate\":\"%s\",\"number\":%d}".formatted(aggregate, number);
        }
    }

    @OneInstance
    public static class Consumer {
        volatile java.util.function.Consumer<Step> work;

        @Incoming("steps")
        public void on(Step step, EventMetadata unused) {
            work.accept(step);
        }
    }

    private final SeContainer container;
    private final org.eeoutbox.relay.node.Node node;

    /** Only the first node applies the settings; the others share them. Call {@link Pause#createTables} first. */
    Node(boolean first, Map<String, String> settings, BiConsumer<Node, Step> work, Class<?>... moreBeans) {
        Class<?>[] beans = Stream.concat(
                        Stream.of(Consumer.class, WithoutInbox.class, Pause.class), Stream.of(moreBeans))
                .toArray(Class<?>[]::new);
        container = first ? RelayContainer.start(settings, beans) : RelayContainer.startAnother(beans);
        container.select(Consumer.class).get().work = step -> work.accept(this, step);
        node = org.eeoutbox.relay.node.Node.start(
                new BeanParts(container.select(ChannelExtension.class).get(), container), Thread::new);
        node.startConsumers();
    }

    <T> T bean(Class<T> type) {
        return container.select(type).get();
    }

    <T> Stream<T> beans(Class<T> type) {
        return container.select(type).stream();
    }

    boolean isReceiving() {
        return receivers().anyMatch(status -> status.state() == IncomingStatus.State.RECEIVING);
    }

    /** Without a connection it holds no message that could time out. It stays ready. */
    boolean isDisconnectedForPause() {
        return receivers()
                .anyMatch(status -> status.awaitsTopic() && status.detail().contains("paused"));
    }

    /** Whether its connector has noticed a pause, and waits for the running calls before it disconnects. */
    static boolean awaitsCalls() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(Assignment.class.getName())
                        && frame.getMethodName().equals("awaitCalls"));
    }

    private Stream<IncomingStatus> receivers() {
        return node.status().consumers().incoming().stream();
    }

    /** Makes the node read its consumer's {@link Pause}. */
    void heartbeat() {
        node.tick();
    }

    List<StalledConsumer> stalls() {
        return node.status().consumers().blocked();
    }

    /** Stops the consumers and then the connector, as an undeployment does. */
    @Override
    public void close() {
        close(Duration.ofSeconds(1), () -> {});
    }

    /** The action runs once the stop has begun. */
    void close(Duration grace, Runnable meanwhile) {
        if (container.isRunning()) {
            node.delivery().orElseThrow().stop(grace, () -> {}, meanwhile);
            node.stop(Duration.ZERO);
            container.close();
        }
    }
}
