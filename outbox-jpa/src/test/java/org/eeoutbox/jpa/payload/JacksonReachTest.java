package org.eeoutbox.jpa.payload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** The search for sensitive content has to see what Jackson writes and JSON-B does not. */
class JacksonReachTest {

    private final PayloadInspector inspector = new PayloadInspector(false, false);

    record Card(String number) {}

    record Paid(String number) {
        @JsonProperty
        Object card() {
            return new Card(number);
        }
    }

    @Test
    void followsAnnotatedMethods() {
        assertThat(inspector.classesOf(new Paid("1"))).contains(Card.class);
    }

    @Test
    void followsReferences() {
        assertThat(inspector.classesOf(List.of(new AtomicReference<>(new Card("1")))))
                .contains(Card.class);
    }
}
