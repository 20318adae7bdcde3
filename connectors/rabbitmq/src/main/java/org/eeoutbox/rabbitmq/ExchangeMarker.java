package org.eeoutbox.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.BuiltinExchangeType;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Notices that a queue's exchange was deleted, even if another one has taken its name. AMQP cannot query a binding, and
 * binding again succeeds in either case. So an auto-delete exchange, the marker, is bound to the queue's exchange as a
 * source. The broker deletes that binding together with the queue's, and the marker with it.
 *
 * <p>The marker is only a diagnostic aid: if the broker refuses it, the channel works without. Not thread-safe.
 */
final class ExchangeMarker {

    /** A binding that needs any of no headers matches nothing, so the marker is no way to publish to the exchange. */
    private static final Map<String, Object> NO_MESSAGE = Map.of("x-match", "any");

    private final String channel;
    private final String queue;
    private final String exchange;
    private final String name;

    private boolean wanted;
    private boolean placed;
    private long seenAt;

    ExchangeMarker(String channel, Topology.BoundQueue source) {
        this.channel = channel;
        this.queue = source.name();
        this.exchange = source.exchange().name();
        this.name = queue + ".bound-to." + exchange;
        // The broker's own exchanges cannot be deleted.
        this.wanted = source.create() && !exchange.isEmpty() && !exchange.startsWith("amq.");
    }

    /** Logs if the exchange was deleted since the marker was last seen, and returns whether it was. */
    boolean reportIfDeleted(BrokerConnection connection) throws IOException {
        if (!placed) {
            return false;
        }
        try {
            Topology.run(connection, open -> open.exchangeDeclarePassive(name));
            seenAt = System.nanoTime();
            return false;
        } catch (IOException e) {
            boolean deleted = refusal(e) == AMQP.NOT_FOUND;
            placed = false;
            if (deleted) {
                RabbitLog.BINDING_LOST.log(channel, queue, exchange, Duration.ofNanos(System.nanoTime() - seenAt));
            }
            return deleted;
        }
    }

    /** Creates the marker unless it is in place. Call it after the queue was bound. */
    void place(BrokerConnection connection) throws IOException {
        if (!wanted || placed) {
            return;
        }
        if (!RabbitAttributes.isShort(name)) {
            giveUp("the name is longer than " + RabbitAttributes.MAX_NAME_BYTES + " bytes");
            return;
        }
        boolean declared = false;
        try {
            Topology.run(connection, open -> open.exchangeDeclare(name, BuiltinExchangeType.HEADERS, true, true, null));
            declared = true;
            Topology.run(connection, open -> open.exchangeBind(exchange, name, "", NO_MESSAGE));
            placed = true;
            seenAt = System.nanoTime();
        } catch (IOException e) {
            // If the exchange has just been deleted, the next binding reports that.
            if (refusal(e) != AMQP.NOT_FOUND) {
                giveUp(Replies.describe(e));
            }
            if (declared) {
                removeIfUnbound(connection);
            }
        }
    }

    private void giveUp(String reason) {
        wanted = false;
        RabbitLog.NO_MARKER.log(channel, exchange, name, reason);
    }

    /** The broker does not auto-delete an exchange that never had a binding. */
    private void removeIfUnbound(BrokerConnection connection) throws IOException {
        try {
            Topology.run(connection, open -> open.exchangeDelete(name, /* ifUnused= */ true));
        } catch (IOException e) {
            refusal(e); // Another node has bound it.
        }
    }

    /** The code with which the broker has refused a request. Rethrows a failure of the connection. */
    private static int refusal(IOException failure) throws IOException {
        int code = Replies.channelError(failure);
        if (code == 0) {
            throw failure;
        }
        return code;
    }
}
