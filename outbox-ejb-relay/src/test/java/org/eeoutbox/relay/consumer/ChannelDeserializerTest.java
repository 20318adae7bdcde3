package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.tenant.TenantCall.Work;
import org.eeoutbox.relay.delivery.park.ParkedCopy;
import org.eeoutbox.spi.broker.RecordDeserializer;
import org.junit.jupiter.api.Test;

class ChannelDeserializerTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private static final TenantScope ACME = new TenantScope() {
        @Override
        public <T, E extends Exception> T call(Work<T, E> work) throws E {
            TENANT.set("acme");
            try {
                return work.run();
            } finally {
                TENANT.remove();
            }
        }
    };

    private static final class TenantReader implements RecordDeserializer {
        @Override
        public Object deserialize(String topic, Map<String, byte[]> headers, byte[] value) {
            return String.valueOf(TENANT.get());
        }

        @Override
        public void close() {}
    }

    @Test
    void theTenantIsEnteredOnTheDeserializersOwnThread() {
        Envelope copy =
                WithTenant.of(new Envelope(ParkedCopy.metadata(Map.of("outbox.topic", "orders")), new byte[0]), "acme");
        TenantException unknown = new TenantException("unknown", null);

        try (ChannelDeserializer deserializer = new ChannelDeserializer("orders", TenantReader::new)) {
            assertThat(deserializer.apply(copy, ACME).payload())
                    .extracting(payload -> ((ChannelDeserializer.Deserialized) payload).value())
                    .isEqualTo("acme");
            assertThatThrownBy(() -> deserializer.apply(copy, TenantScope.refusing(unknown)))
                    .isSameAs(unknown);
        }
    }
}
