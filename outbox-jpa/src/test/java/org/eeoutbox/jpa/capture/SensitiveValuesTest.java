package org.eeoutbox.jpa.capture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.json.bind.adapter.JsonbAdapter;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.eeoutbox.OutboxPayloadException;
import org.eeoutbox.Sensitive;
import org.eeoutbox.spi.AesGcmProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The values of an event decide about encryption, whatever its declared types. */
public class SensitiveValuesTest {

    private static final String IBAN = "DE02120300000000202051";
    private static final Optional<AesGcmProtector> KEYS = AesGcmProtector.of(new SmallRyeConfigBuilder()
            .withDefaultValue(AesGcmProtector.KEYS_KEY, "k1:" + "A".repeat(32))
            .build());
    private static final PayloadSerializer JSONB = new JsonbPayloadSerializer();
    private static final PayloadSerializer CUSTOM = new PayloadSerializer() {
        @Override
        public String contentType() {
            return "application/json";
        }

        @Override
        public byte[] serialize(Object event) {
            return JSONB.serialize(event);
        }
    };

    interface Means {}

    record Account(@Sensitive String iban) implements Means {}

    record Cash() implements Means {}

    record Paid(String id, Means means) {}

    record Keyed(Map<Means, Integer> totals) {}

    record Pair(Object left, Object right) {}

    record Adapted(@JsonbTypeAdapter(ToAccount.class) String iban) {}

    public static class ToAccount implements JsonbAdapter<String, Account> {
        @Override
        public Account adaptToJson(String iban) {
            return new Account(iban);
        }

        @Override
        public String adaptFromJson(Account account) {
            return account.iban();
        }
    }

    public static class Bean {
        private final Object value;

        Bean(Object value) {
            this.value = value;
        }

        public Object getValue() {
            return value;
        }
    }

    public static class Subclass extends Bean {
        @Sensitive
        public String iban = IBAN;

        Subclass() {
            super("public");
        }
    }

    public static class Computed {
        public Object getMeans() {
            return new Account(IBAN);
        }
    }

    public static class Derived {
        private final Means means = new Account(IBAN);

        public String getMeans() {
            return means.toString();
        }
    }

    public static class Node {
        public Object child;

        @JsonbTransient
        public Object parent;
    }

    public static class Endless {
        public Endless getNegated() {
            return new Endless();
        }
    }

    @Test
    void anImplementationOfAPlainInterfaceIsEncryptedOrRefused() {
        assertProtected(JSONB, new Paid("1", new Account(IBAN)));
        assertThat(new Protection(JSONB, KEYS).serializerOf(new Paid("1", new Cash())))
                .isSameAs(JSONB);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("smoke")
    void aSensitiveValueNeverAppearsInStoredBytes(boolean jsonb) {
        PayloadSerializer serializer = jsonb ? JSONB : CUSTOM;
        Protection protection = new Protection(serializer, KEYS);
        Random random = new Random(23);
        int sensitive = 0;
        for (int i = 0; i < 1_000; i++) {
            Object event = new Pair(graph(random, 5), graph(random, 2));
            if (new String(JSONB.serialize(event), UTF_8).contains(IBAN)) {
                sensitive++;
                assertProtected(serializer, event);
            } else {
                assertThat(protection.serializerOf(event)).isSameAs(serializer);
            }
        }
        assertThat(sensitive).isBetween(200, 800);
    }

    private static Object graph(Random random, int depth) {
        if (depth == 0) {
            return leaf(random);
        }
        Object part = graph(random, random.nextInt(depth));
        return switch (random.nextInt(9)) {
            case 0 -> new Pair(part, graph(random, depth - 1));
            case 1 -> List.of(graph(random, depth - 1), part, part);
            case 2 -> Set.of(part);
            case 3 -> Map.of("key", part);
            case 4 -> new Object[] {null, part};
            case 5 -> Optional.of(part);
            case 6 -> new AtomicReference<>(part);
            case 7 -> new AbstractMap.SimpleEntry<>("key", part);
            default -> new Bean(part);
        };
    }

    private static Object leaf(Random random) {
        return switch (random.nextInt(24)) {
            case 0 -> new Paid("1", new Account(IBAN));
            case 1 -> new Subclass();
            case 2 -> new Computed();
            case 3 -> new Derived();
            case 4 -> new Adapted(IBAN);
            case 5 -> new Keyed(Map.of(new Account(IBAN), 1));
            case 6, 7 -> new Paid("1", new Cash());
            case 8, 9 -> Instant.EPOCH;
            case 10, 11 -> Thread.State.NEW;
            case 12, 13 -> new int[] {1};
            default -> "public";
        };
    }

    private static void assertProtected(PayloadSerializer serializer, Object event) {
        byte[] stored = new Protection(serializer, KEYS).serializerOf(event).serialize(event);
        assertThat(stored).asString(UTF_8).doesNotContain(IBAN);
        assertThat(KEYS.orElseThrow().reveal(stored)).isEqualTo(JSONB.serialize(event));
        assertRefused(serializer, event, "outbox.payload.keys");
    }

    @Test
    void aCycleIsRefusedBeforeSerialisation() {
        List<Object> list = new ArrayList<>();
        list.add(new Bean(list));
        assertRefused(JSONB, new Bean(list), "cycle");
    }

    @Test
    void aBackReferenceThatIsNotWrittenIsNoCycle() {
        Node node = new Node();
        node.parent = node;
        assertThat(new Protection(JSONB, KEYS).serializerOf(node)).isSameAs(JSONB);
        node.child = new Pair(node, new Endless());
        assertThat(new Protection(CUSTOM, KEYS).serializerOf(node)).isSameAs(CUSTOM);
    }

    @Test
    void aVeryDeepGraphIsRefusedBeforeSerialisation() {
        Object chain = "end";
        for (int i = 0; i < 100_000; i++) {
            chain = new Bean(chain);
        }
        assertRefused(JSONB, chain, "500 levels");
        assertRefused(CUSTOM, chain, "500 levels");
        assertRefused(JSONB, new Endless(), "500 levels");
    }

    @Test
    @Tag("smoke")
    void sharedObjectsThatExpandWithoutBoundAreRefused() {
        Object tree = "leaf";
        for (int i = 0; i < 60; i++) {
            tree = new Pair(tree, tree);
        }
        assertRefused(JSONB, tree, "2000000 objects");
    }

    private static void assertRefused(PayloadSerializer serializer, Object event, String reason) {
        assertThatThrownBy(() -> new Protection(serializer, Optional.empty()).serializerOf(event))
                .isInstanceOf(OutboxPayloadException.class)
                .hasMessageContaining(reason)
                .hasMessageNotContaining(IBAN);
    }
}
