package org.eeoutbox.kafka;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.consumer.RecordMetadata;
import org.eeoutbox.internal.consumer.RecordMetadata.Coordinates;
import org.eeoutbox.internal.consumer.RecordMetadata.Header;
import org.jspecify.annotations.Nullable;

/** A record as a message, which unwraps to its {@code ConsumerRecord}. Only its first ack or nack counts. */
final class ReceivedRecord implements Message<Object>, Assignment.Member, Envelope.Carrier {

    private final ConsumerRecord<?, ?> record;
    private final Messages.Outcome outcome;
    private final AtomicBoolean responded = new AtomicBoolean();

    ReceivedRecord(ConsumerRecord<?, ?> record, Messages.Outcome outcome) {
        this.record = record;
        this.outcome = outcome;
    }

    void reportBlocked(String why) {
        outcome.reportBlocked(why);
    }

    void reread(String why, Throwable cause) {
        outcome.reread(why, cause);
    }

    @Override
    public @Nullable Object getPayload() {
        return record.value();
    }

    @Override
    public Envelope envelope() {
        Coordinates coordinates =
                new Coordinates(record.topic(), record.partition(), record.offset(), record.timestamp());
        List<Header> headers = Stream.of(record.headers().toArray())
                .map(header -> new Header(header.key(), header.value()))
                .toList();
        Object key =
                record.key() == null || RecordMetadata.hasStableText(record.key()) ? record.key() : outcome.rawKey();
        return new Envelope(RecordMetadata.ofKafka(coordinates, key, headers), record.value());
    }

    @Override
    public Assignment assignment() {
        return outcome.partition().assignment();
    }

    @Override
    public Supplier<CompletionStage<Void>> getAck() {
        return () -> {
            if (responded.compareAndSet(false, true)) {
                outcome.ack();
            }
            return CompletableFuture.completedFuture(null);
        };
    }

    @Override
    public Function<Throwable, CompletionStage<Void>> getNack() {
        return reason ->
                responded.compareAndSet(false, true) ? outcome.nack(reason) : CompletableFuture.completedFuture(null);
    }

    @Override
    public <C> C unwrap(Class<C> type) {
        return type == ConsumerRecord.class ? type.cast(record) : Message.super.unwrap(type);
    }
}
