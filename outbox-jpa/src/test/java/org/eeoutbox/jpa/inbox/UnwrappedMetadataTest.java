package org.eeoutbox.jpa.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eeoutbox.EventMetadata;
import org.junit.jupiter.api.Test;

class UnwrappedMetadataTest {

    private record OfOwnConnector(String getPayload, EventMetadata event) implements Message<String> {
        @Override
        public <C> C unwrap(Class<C> type) {
            return type.isInstance(event) ? type.cast(event) : Message.super.unwrap(type);
        }
    }

    @Test
    void aConnectorPassesHeadersByUnwrapping() {
        EventMetadata event = EventMetadata.of(Map.of("id", "7"), Map.of("ce_id", "other"));
        IncomingMessage message = IncomingMessage.of(new OfOwnConnector("{}", event));
        ClassLoader loader = getClass().getClassLoader();

        assertThat(message.carriers(loader).event().orElseThrow().id()).isEqualTo("7");
        assertThat(message.envelope(loader).metadata()).isSameAs(event);
        assertThat(message.envelope(loader).payload()).isEqualTo("{}".getBytes(UTF_8));
    }
}
