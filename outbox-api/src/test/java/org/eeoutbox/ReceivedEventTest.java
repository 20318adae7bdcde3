package org.eeoutbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.eeoutbox.ReceivedEvent.Position;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceivedEventTest {

    private static final String ID = "019aa3c5-1d2e-7f00-8000-0123456789ab";

    private final Map<String, String> attributes = new TreeMap<>(Map.of(
            "id", ID,
            "source", "/shop",
            "subject", "o-7",
            "aggregatetype", "order",
            "sequence", "12",
            "previoussequence", "10"));

    @Test
    void aCloudEventOfTheOutboxHasAPosition() {
        ReceivedEvent event = read();
        assertThat(event.id()).isEqualTo(ID);
        assertThat(event.position()).contains(new Position("/shop", "order", "o-7", 12, OptionalLong.of(10)));
    }

    @ParameterizedTest
    @CsvSource({"sequence,", "sequence,A0003", "subject,"})
    void withoutANumberOrASubjectThereIsNoPosition(String attribute, String value) {
        attributes.remove(attribute);
        if (value != null) {
            attributes.put(attribute, value);
        }
        assertThat(read().position()).isEmpty();
    }

    @Test
    void whatTheTableCannotKeepHasNoPosition() {
        for (String subject : List.of("x".repeat(256), "o\0", "o\uD83C")) {
            attributes.put("subject", subject);
            assertThat(read().position()).isEmpty();
        }
    }

    @Test
    void anEventOfSomebodyElseMayLackSourceTypeAndPredecessor() {
        attributes.keySet().removeAll(java.util.Set.of("source", "aggregatetype", "previoussequence"));
        assertThat(read().position()).contains(new Position("", "", "o-7", 12, OptionalLong.empty()));
    }

    /** As those of a reader that gives a place in a topic for an id. */
    @Test
    void anIdOfSomebodyElseIsUniqueWithItsSourceOnly() {
        attributes.put("id", "partition:0/offset:7");
        assertThat(read().id()).isEqualTo("/shop partition:0/offset:7");
        attributes.put("id", "7".repeat(250));
        String id = read().id();
        attributes.put("source", "/ship");
        assertThat(read().id()).isNotEqualTo(id).hasSize(36);
        attributes.remove("source");
        assertThat(read().id()).hasSize(250);
    }

    @Test
    void onlyAForeignUuidIsScopedByItsSource() {
        assertThat(read().idScope()).isEmpty();
        attributes.put("id", ID.replace("-7f00", "-4f00"));
        assertThat(read().idScope()).contains("/shop");
        attributes.put("schemaversion", "1");
        assertThat(read().idScope()).isEmpty();
        attributes.put("id", ID);
        attributes.remove("aggregatetype");
        assertThat(read().idScope()).contains("/shop");
        assertThat(read().id()).isEqualTo(ID);
    }

    @Test
    void withoutAnIdThereIsNoEvent() {
        attributes.remove("id");
        assertThat(ReceivedEvent.ofCloudEvent(attributes::get)).isEmpty();
    }

    @Test
    void anIdThatTheTableCannotKeepIsRefused() {
        assertThatThrownBy(() -> ReceivedEvent.of("x".repeat(256)))
                .isInstanceOf(OutboxMessageException.class)
                .hasMessageContaining("256 characters");
        for (String id : List.of(" ", "a\0", "\uDC00a")) {
            assertThatThrownBy(() -> ReceivedEvent.of(id)).isInstanceOf(OutboxMessageException.class);
        }
    }

    private ReceivedEvent read() {
        return ReceivedEvent.ofCloudEvent(attributes::get).orElseThrow();
    }
}
