package org.eeoutbox.jpa.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbProperty;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fields that are published and restored under another name. */
public class RenamedFieldsTest {

    public static class Created {
        private final String id;

        @JsonbCreator
        public Created(@JsonbProperty("idString") String value) {
            id = value;
        }

        public String getIdString() {
            return id;
        }

        public int getLength() {
            return id.length();
        }
    }

    public static class Converted {
        private final Instant time;
        private final String id;

        private Converted(Instant time, String id) {
            this.time = time;
            this.id = id;
        }

        @JsonbCreator
        public static Converted of(@JsonbProperty("millis") long millis, @JsonbProperty("key") String key) {
            return new Converted(Instant.ofEpochMilli(millis), key);
        }

        public long getMillis() {
            return time.toEpochMilli();
        }

        @JsonbProperty("key")
        public String getIdentifier() {
            return id;
        }
    }

    public static class Bean {
        private String id;

        public String getKey() {
            return id;
        }

        public void setKey(String key) {
            id = key;
        }
    }

    public static class Partly {
        private final String id;
        String note;
        int count;

        @JsonbCreator
        public Partly(@JsonbProperty("key") String id) {
            this.id = id;
        }

        public String getKey() {
            return id;
        }
    }

    public static class WithoutGetter {
        final String id;

        @JsonbCreator
        public WithoutGetter(@JsonbProperty("id") String id) {
            this.id = id;
        }

        public int getLength() {
            return id.length();
        }
    }

    static Stream<Object> restored() {
        Bean bean = new Bean();
        bean.setKey("a");
        return Stream.of(new Created("a"), Converted.of(7, "a"), bean);
    }

    @ParameterizedTest
    @MethodSource("restored")
    void aRestoredFieldCausesNoWarning(Object event) {
        String json = new String(new JsonbPayloadSerializer().serialize(event), UTF_8);

        assertThat(JsonbPayloadSerializer.reader().read(json, event.getClass()))
                .usingRecursiveComparison()
                .isEqualTo(event);
        assertThat(warnings(event)).isEmpty();
    }

    @Test
    void theOtherFieldsAreStillReported() {
        assertThat(warnings(new Partly("a"))).singleElement().asString().contains("omits the fields [count, note] of");
    }

    @Test
    void aCreatorAloneRestoresNothing() {
        assertThat(warnings(new WithoutGetter("a"))).singleElement().asString().contains("omits the fields [id] of");
    }

    private static List<String> warnings(Object event) {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger("org.eeoutbox.capture");
        log.setFilter(line -> !warnings.add(new SimpleFormatter().formatMessage(line)));
        try {
            PayloadInspector inspector = new PayloadInspector(true, false);
            new ClassChecks(new JsonbPayloadSerializer(), inspector).deployed(event.getClass());
            inspector.classesOf(event);
        } finally {
            log.setFilter(null);
        }
        return warnings;
    }
}
