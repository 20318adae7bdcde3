package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.json.bind.annotation.JsonbTransient;
import lombok.Data;
import lombok.Getter;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.eeoutbox.jpa.payload.ClassChecks;
import org.eeoutbox.jpa.payload.ExposedFieldCheck;
import org.eeoutbox.jpa.payload.PayloadInspector;
import org.eeoutbox.spi.PayloadSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both libraries publish a hidden flag through the getter that Lombok generates for it. */
@SuppressWarnings("StringConcatToTextBlock") // That check crashes on the annotations that Lombok generates.
public class HiddenFlagTest extends EventClassFixture {

    @Data
    public static class Exposed {
        private int id;

        @JsonbTransient
        private boolean isBlocked;
    }

    @Data
    public static class Fixed {
        private int id;

        @JsonbTransient
        @Getter(onMethod_ = @JsonbTransient)
        private boolean isBlocked;

        @JsonbTransient
        private boolean renamed;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itIsRefused(boolean jsonb) {
        PayloadSerializer serializer = jsonb ? new JsonbPayloadSerializer() : new JacksonPayloads();
        Config config = new SmallRyeConfigBuilder().build();

        ClassChecks checks =
                new ClassChecks(serializer, new PayloadInspector(jsonb, true, new ExposedFieldCheck(config)::check));

        checks.deployed(Fixed.class);

        assertThatThrownBy(() -> checks.deployed(Exposed.class))
                .hasMessageContainingAll("Exposed.isBlocked", "onMethod_");
        assertThatThrownBy(() -> checks.fired(new Exposed())).hasMessageContaining("Exposed.isBlocked");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theInspectorAloneWarnsAndTheAdvisedFixesWork(boolean jsonb) {
        PayloadSerializer serializer = jsonb ? new JsonbPayloadSerializer() : new JacksonPayloads();
        ClassChecks checks = new ClassChecks(serializer, new PayloadInspector(jsonb, true));

        checks.deployed(Fixed.class);
        assertThat(WARNINGS).isEmpty();
        assertThat(serializer.serialize(new Fixed())).asString().isEqualTo("{\"id\":0}");

        checks.deployed(Exposed.class);
        assertThat(WARNINGS).singleElement().asString().contains("Exposed.isBlocked", "'blocked'", "onMethod_");
        assertThat(serializer.serialize(new Exposed())).asString().contains("\"blocked\":false");
    }
}
