package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.eeoutbox.it.classes.ValueShop.NotedLater;
import org.eeoutbox.jackson.JacksonPayloads;
import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@Tag("guard")
class SentValuesTest {

    @Nested
    @OutboxTest(
            beans = ValueShop.class,
            exclude = JacksonPayloads.class,
            config = {SentValuesContract.KEYS, "outbox.channels=shop"})
    class WithJsonb extends SentValuesContract {
        @Test
        void payloadsGainNoNulls() {
            fire(new NotedLater("1", null, "new"));

            assertThat(payloadOf(last())).isEqualTo("{\"id\":\"1\",\"later\":\"new\"}");
            assertThat(last().headers()).isEqualTo(Map.of("outbox_fields", "{\"null\":[\"note\"]}"));
        }
    }

    @Nested
    @OutboxTest(
            beans = ValueShop.class,
            config = {SentValuesContract.KEYS, "outbox.channels=shop"})
    class WithJackson extends SentValuesContract {}
}
