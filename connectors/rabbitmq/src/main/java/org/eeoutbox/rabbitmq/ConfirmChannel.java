package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.eeoutbox.spi.FailureClassifier.Trouble;

/**
 * One AMQP channel in confirm mode, and its unconfirmed sends. Delivery tags mean nothing outside their channel, so
 * neither outlives the other. One thread publishes; the client's reader thread calls the listeners in the broker's order.
 */
final class ConfirmChannel {

    private final Channel channel;
    private final String exchange;
    private final Consumer<RabbitSend> sendAgain;
    private final NavigableMap<Long, RabbitSend> unconfirmed = new TreeMap<>();
    private volatile int largestConfirmed;
    private boolean closed;

    private ConfirmChannel(Channel channel, String exchange, Consumer<RabbitSend> sendAgain) {
        this.channel = channel;
        this.exchange = exchange;
        this.sendAgain = sendAgain;
    }

    /** {@code sendAgain} puts a send at the head of the publisher's queue. */
    static ConfirmChannel open(BrokerConnection connection, String exchange, Consumer<RabbitSend> sendAgain)
            throws IOException {
        Channel channel = connection.openChannel();
        ConfirmChannel confirms = new ConfirmChannel(channel, exchange, sendAgain);
        channel.addReturnListener(
                returned -> confirms.returned(returned.getProperties().getMessageId()));
        channel.addConfirmListener(confirms::acked, confirms::nacked);
        channel.addShutdownListener(confirms::closed);
        channel.confirmSelect();
        return confirms;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /** The size of the largest body that the broker has accepted. */
    int largestConfirmed() {
        return largestConfirmed;
    }

    void publish(RabbitSend send) throws IOException, InterruptedException {
        long tag = channel.getNextPublishSeqNo();
        synchronized (this) {
            if (closed) {
                sendAgain.accept(send);
                return;
            }
            unconfirmed.put(tag, send);
        }
        Publication message = send.publication;
        try {
            // A Java agent replaces the message's traceparent by a child of the current span.
            message.span.run(
                    () -> channel.basicPublish(exchange, message.routingKey, true, message.properties, message.body));
        } catch (ShutdownSignalException e) {
            closed(e);
        } catch (IllegalArgumentException e) {
            remove(tag, false);
            send.fail(
                    Trouble.PERMANENT,
                    "The routing key is above 255 bytes, or the headers are above RabbitMQ's frame_max: "
                            + e.getMessage());
            // The client has used up a tag that the broker never saw, so later confirms would be off by one.
            awaitConfirms();
            channel.abort();
        }
    }

    /** Also returns when the channel closes. */
    synchronized void awaitConfirms() throws InterruptedException {
        while (!unconfirmed.isEmpty()) {
            wait();
        }
    }

    /** A return has no tag. The broker then acks the message, which is too late to count. */
    private void returned(String messageId) {
        List<RabbitSend> sends;
        synchronized (this) {
            sends = unconfirmed.values().stream()
                    .filter(send -> send.publication.properties.getMessageId().equals(messageId))
                    .toList();
        }
        sends.forEach(send -> send.fail(
                Trouble.DESTINATION,
                "RabbitMQ has no queue for " + route(send)
                        + ". Create and bind one, or give the exchange an alternate exchange."));
    }

    private void acked(long tag, boolean multiple) {
        int largest = largestConfirmed;
        for (RabbitSend send : remove(tag, multiple)) {
            largest = Math.max(largest, send.publication.body.length);
            send.result.complete(null);
        }
        largestConfirmed = largest;
    }

    private void nacked(long tag, boolean multiple) {
        remove(tag, multiple)
                .forEach(send -> send.fail(
                        Trouble.DESTINATION,
                        "RabbitMQ nacked the message: a queue for " + route(send) + " is full or unavailable."));
    }

    /** The broker does not say which message made it close the channel. Only one that was alone gets the blame. */
    private void closed(ShutdownSignalException cause) {
        Trouble trouble = Replies.classify(cause);
        List<RabbitSend> sends;
        synchronized (this) {
            closed = true;
            sends = remove(Long.MAX_VALUE, true);
        }
        if (trouble == Trouble.CHANNEL || sends.size() == 1) {
            sends.forEach(send -> send.fail(trouble, "The channel to RabbitMQ closed: " + Replies.describe(cause)));
            return;
        }
        Collections.reverse(sends);
        for (RabbitSend send : sends) {
            send.suspect = true;
            sendAgain.accept(send);
        }
    }

    private synchronized List<RabbitSend> remove(long tag, boolean andEarlier) {
        Map<Long, RabbitSend> range = unconfirmed.subMap(andEarlier ? 0 : tag, true, tag, true);
        List<RabbitSend> sends = new ArrayList<>(range.values());
        range.clear();
        notifyAll();
        return sends;
    }

    private String route(RabbitSend send) {
        return "the routing key '" + send.publication.routingKey + "' on the exchange '" + exchange + "'";
    }
}
