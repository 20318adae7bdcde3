package org.eeoutbox.internal.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RecordKeyTest {

    private static final class Plain {}

    private record Nested(Object part) {}

    private static final class Hashed {
        @Override
        public boolean equals(Object other) {
            return other instanceof Hashed;
        }

        @Override
        public int hashCode() {
            return 42;
        }
    }

    private static String key(int partition, Object key) {
        var coordinates = new RecordMetadata.Coordinates("orders", partition, 0, -1);
        return RecordMetadata.ofKafka(coordinates, key, List.of()).key().orElseThrow();
    }

    @Test
    void keysThatShowAnIdentityAreOrderedByTheirPartition() {
        assertThat(key(3, new Plain())).isEqualTo(key(3, new Plain())).isNotEqualTo(key(4, new Plain()));
        assertThat(key(3, new Nested(new Plain()))).isEqualTo(key(3, new Nested(new Plain())));
        assertThat(key(3, new Nested(new byte[1]))).isEqualTo(key(3, new Nested(new byte[1])));
    }

    @Test
    void aBufferIsKnownByItsBytes() {
        ByteBuffer tea = ByteBuffer.wrap("tea".getBytes(UTF_8));

        assertThat(key(3, tea)).isEqualTo("tea");
        assertThat(key(3, ByteBuffer.wrap("rum".getBytes(UTF_8)))).isEqualTo("rum");
        assertThat(tea.remaining()).isEqualTo(3);
    }

    @Test
    void otherKeysKeepTheirText() {
        List<Object> keys = List.of(
                "shop.Key@1f",
                42L,
                new UUID(1, 2),
                new Hashed(),
                new Nested("ann@cafe.example"),
                new Nested("ann.Lee@cafe.example"));

        assertThat(keys).allSatisfy(each -> assertThat(key(3, each)).isEqualTo(each.toString()));
    }
}
