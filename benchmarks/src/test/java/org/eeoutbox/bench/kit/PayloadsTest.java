package org.eeoutbox.bench.kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
public class PayloadsTest {

    /** Has the components of the application's events. */
    public record Event(String orderId, int change, Order order) {}

    @Test
    void isWhatJsonbWrites() throws Exception {
        Jsonb jsonb = JsonbBuilder.create();
        try {
            for (int i = 0; i <= Orders.COUNT; i++) {
                assertThat(Payloads.json("order-7", i))
                        .isEqualTo(jsonb.toJson(new Event("order-7", i, Orders.sample(i))));
            }
        } finally {
            jsonb.close();
        }
    }

    @Test
    void samplesDifferAndHaveAboutOneKilobyte() {
        assertThat(IntStream.range(0, Orders.COUNT).mapToObj(Orders::sample)).doesNotHaveDuplicates();
        assertThat(IntStream.range(0, Orders.COUNT).mapToObj(i -> Payloads.json("order-7", i)))
                .allSatisfy(json -> assertThat(json).hasSizeBetween(950, 1_100).doesNotContain("'", "\\"));
    }

    @Test
    void compressesLikeOrdinaryJson() throws Exception {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(compressed)) {
            out.write(Payloads.json("order-7", 1).getBytes(UTF_8));
        }

        assertThat(compressed.size()).isGreaterThan(400);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 56, Integer.MAX_VALUE})
    void findsTheNumber(int number) {
        assertThat(Payloads.number(Payloads.json("order-7", number).getBytes(UTF_8)))
                .isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "12 xxx", "{\"change\":", "{\"change\":x,"})
    void rejectsOtherPayloads(String payload) {
        assertThatIllegalArgumentException().isThrownBy(() -> Payloads.number(payload.getBytes(UTF_8)));
    }
}
