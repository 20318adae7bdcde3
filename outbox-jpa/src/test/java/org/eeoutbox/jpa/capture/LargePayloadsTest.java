package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.AggregateId;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Outboxed;
import org.eeoutbox.Sensitive;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.junit.jupiter.api.Test;

/** Writing stops early only if the stored payload could not fit. */
class LargePayloadsTest {

    private static final int LIMIT = 10_000;

    private final Config config = new SmallRyeConfigBuilder().build();
    private final JsonbPayloadSerializer jsonb = new JsonbPayloadSerializer();

    @Outboxed(aggregate = "scan", type = "scanned")
    @SuppressWarnings("ArrayRecordComponent") // The array is the subject.
    public record Scanned(@AggregateId String id, byte[] image) {}

    @Outboxed(aggregate = "letter", type = "sealed")
    public record Sealed(@AggregateId String id, @Sensitive String text) {}

    @Outboxed(aggregate = "calendar", type = "planned")
    public record Planned(@AggregateId String id, List<Date> days) {}

    @Test
    void aByteArrayIsNamedAlsoIfWritingStopsEarly() {
        assertThatThrownBy(() -> write(new Protection(jsonb, Optional.empty()), new Scanned("1", new byte[100_000])))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContainingAll("more than 20000 bytes", "byte[] as an array of numbers");
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // The class is the subject.
    void datesFitOnceTheirZonesAreRemoved() {
        Planned event = new Planned("1", Collections.nCopies(430, new Date(0)));

        assertThat(write(new Protection(jsonb, Optional.empty()), event).payloadSize())
                .isBetween(LIMIT - 200, LIMIT);
    }

    @Test
    void theApplicationsProtectorMayCompress() {
        PayloadProtector shrinking = new PayloadProtector() {
            @Override
            public String contentType() {
                return "application/octet-stream";
            }

            @Override
            public byte[] protect(byte[] payload) {
                return shrink(payload);
            }
        };

        OutboxMessage stored =
                write(new Protection(jsonb, Optional.of(shrinking)), new Sealed("1", "x".repeat(20 * LIMIT)));

        assertThat(stored.payloadSize()).isEqualTo(10);
    }

    @Test
    void theApplicationsSerializerMayCompressWhatJsonbWrites() {
        PayloadSerializer shrinking = new PayloadSerializer() {
            @Override
            public String contentType() {
                return "application/gzip";
            }

            @Override
            public byte[] serialize(Object event) {
                return shrink(jsonb.serialize(event));
            }
        };

        OutboxMessage stored = write(new Protection(shrinking, Optional.empty()), new Scanned("1", new byte[100_000]));

        assertThat(stored.payloadSize()).isEqualTo(10);
    }

    private static byte[] shrink(byte[] payload) {
        return Arrays.copyOf(payload, 10);
    }

    private OutboxMessage write(Protection protection, Object event) {
        return new Payloads(protection, new PayloadFormats(List.of()), config)
                .message(EventType.of(event.getClass(), config), event, LIMIT);
    }
}
