package org.eeoutbox.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JacksonPayloadsTest {

    private final JacksonPayloads payloads = new JacksonPayloads();

    record Placed(@JsonProperty("sum") BigDecimal total, OffsetDateTime at, Optional<String> note) {}

    record Login(
            String userName,
            @JsonIgnore String password,
            @JsonbTransient String token) {}

    static class Door {
        private final String id;
        boolean isOpen;

        Door() {
            this("");
        }

        Door(String id) {
            this.id = id;
        }

        public String getId() {
            return id;
        }

        public boolean isOpen() {
            return isOpen;
        }
    }

    record House(List<Door> doors, int floors) {
        House(Door door) {
            this(List.of(door), 1);
        }
    }

    @Test
    void restoresFieldsBehindGetters() {
        House house = new House(new Door("front"));

        assertThat(payloads.deserialize(payloads.serialize(house), House.class))
                .usingRecursiveComparison()
                .isEqualTo(house);
    }

    @Test
    void refusesToLoseAValue() {
        Door door = new Door("front");
        door.isOpen = true;
        byte[] json = payloads.serialize(new House(door));

        assertThatThrownBy(() -> payloads.deserialize(json, House.class))
                .hasMessageContainingAll("'open'", "Door", "@JsonCreator");
    }

    @Test
    void readsWhatItWrites() {
        Placed event = new Placed(
                new BigDecimal("1.10"), OffsetDateTime.parse("2026-01-02T03:04:05+02:00"), Optional.of("süß"));

        byte[] json = payloads.serialize(event);

        assertThat(json)
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"sum\":1.10,\"at\":\"2026-01-02T03:04:05+02:00\",\"note\":\"süß\"}");
        assertThat(payloads.deserialize(json, Placed.class)).isEqualTo(event);
    }

    @Test
    void omitsWhatEitherLibraryHides() {
        assertThat(payloads.serialize(new Login("ann", "p", "t")))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("{\"userName\":\"ann\"}");
    }

    @Test
    void ignoresUnknownPropertiesAndClassNames() {
        byte[] json = "{\"@class\":\"java.lang.String\",\"userName\":\"ann\"}".getBytes(StandardCharsets.UTF_8);

        assertThat(payloads.deserialize(json, Login.class)).isEqualTo(new Login("ann", null, null));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{} {}", "{\"sum\":\"secret\"}"})
    void refusesMalformedPayloads(String json) {
        assertThatThrownBy(() -> payloads.deserialize(json.getBytes(StandardCharsets.UTF_8), Placed.class))
                .hasMessageContaining("Placed")
                .hasMessageNotContaining("secret");
    }
}
