package org.eeoutbox.bench.app;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.eeoutbox.bench.kit.Payloads;
import org.eeoutbox.bench.kit.Stage;
import org.jspecify.annotations.NullMarked;

/** When each numbered event of {@code bin/bench stages} began each stage, in microseconds since 1970. Thread-safe. */
@NullMarked
@SuppressWarnings("EnumOrdinal") // The stages are the columns of the server's answer, in their order.
public final class StageTimes {

    private static final int STAGES = Stage.values().length;
    private static volatile AtomicLongArray times = new AtomicLongArray(0);

    private StageTimes() {}

    static void reset(int events) {
        times = new AtomicLongArray(events * STAGES);
    }

    static long now() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    /** The first time counts, since an event can be claimed or sent again. */
    static void begin(int event, Stage stage, long micros) {
        times.compareAndSet(event * STAGES + stage.ordinal(), 0, micros);
    }

    /** One line for each event, with 0 for a stage that it has not had. */
    static String lines() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < times.length(); i++) {
            text.append(times.get(i)).append((i + 1) % STAGES == 0 ? '\n' : ' ');
        }
        return text.toString();
    }

    /** Notes when a producer gets each record. */
    public static final class Sends implements ProducerInterceptor<String, byte[]> {

        @Override
        public ProducerRecord<String, byte[]> onSend(ProducerRecord<String, byte[]> record) {
            begin(Payloads.number(record.value()), Stage.ARRIVAL, now());
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception failure) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}
