package org.eeoutbox.relay.consumer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.payload.LostStateException;
import org.eeoutbox.internal.payload.PayloadFormats;
import org.eeoutbox.internal.payload.ValueMismatchException;
import org.junit.jupiter.api.Test;

class PayloadDecoderTest {

    @Test
    void namesThePropertyThatWouldBeLost() {
        assertThatThrownBy(() -> decode(new LostStateException(Object.class, "total", "@JsonbCreator")))
                .hasMessageContaining("'total' would be lost");
    }

    @Test
    void namesTheEnumThatLacksAConstant() {
        assertThatThrownBy(() -> decode(new ValueMismatchException(Object.class, "state", Thread.State.class)))
                .hasMessageContainingAll("'state'", "java.lang.Thread$State", "Upcaster")
                .hasMessageNotContaining("constructor");
    }

    @Test
    void namesTheConstructorsThatAClassNeeds() {
        assertThatThrownBy(() -> decode(new IllegalStateException("secret")))
                .hasMessageContainingAll("constructor", "@JsonbCreator")
                .hasMessageNotContaining("secret");
    }

    private static void decode(RuntimeException failure) {
        PayloadDecoder decoder =
                new PayloadDecoder(List.of(), List.of(), new PayloadFormats(List.of()), (payload, type) -> {
                    throw failure;
                });
        decoder.decode(
                new Envelope(EventMetadata.of(Map.of(), Map.of()), new byte[] {'{', '}'}),
                new EventSelector.Choice(null, null, 0, Object.class));
    }
}
