package org.eeoutbox.internal.connector;

import java.util.List;
import org.eeoutbox.spi.broker.BoundChannel;
import org.eeoutbox.spi.broker.SendAbortedException;

/**
 * The payload in which a {@linkplain BoundChannel#pipelines pipelining} connector receives several events at once.
 * Implemented by the relay; thread-safe.
 *
 * <p>The broker must store an event <b>only after all earlier ones of its aggregate in this batch</b>, whatever fails. The
 * connector acks or nacks each event within the {@linkplain BoundChannel#deliveryTimeout delivery timeout}; the first
 * outcome counts. Acking the enclosing message settles nothing, and nacking it nacks every event.
 */
public interface SendBatch {

    /**
     * Lists what to send.
     *
     * @return the result of {@link BoundChannel#message} for each event, in order per aggregate; not empty
     */
    List<?> messages();

    /**
     * Reports that the broker has stored an event.
     *
     * @param index its index in {@link #messages}
     */
    void ack(int index);

    /**
     * Reports that the broker may not have stored an event.
     *
     * @param index its index in {@link #messages}
     * @param cause a {@link SendAbortedException} if only another event's failure is to blame
     */
    void nack(int index, Throwable cause);
}
