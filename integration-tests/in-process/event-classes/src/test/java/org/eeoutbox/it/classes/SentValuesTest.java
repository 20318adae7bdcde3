package org.eeoutbox.it.classes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Map;
import org.eeoutbox.it.classes.ValueShop.Dated;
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
            config = {
                SentValuesContract.KEYS,
                "outbox.channels=shop",
                "outbox.payload.accepted-classes=org.eeoutbox.it.classes.ValueShop.Dated"
            })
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
    class WithJackson extends SentValuesContract {
        @Test
        void aMonthThatDoesNotExistIsKept() {
            assertKept(() -> receive("dated", "{'days':['30.04.2027','04.31.2027']}"), "its 'days'");
        }

        @Test
        void whatALenientFormatReadsCorrectlyOrOnRequestArrives() {
            receive("dated", "{'days':['1.5.2027',''],'clock':'01.05.2027 13h05','lenient':'31.04.2027'}");

            Date may = Date.from(Instant.parse("2027-05-01T00:00:00Z"));
            Date afternoon = Date.from(Instant.parse("2027-05-01T13:05:00Z"));
            assertThat(ValueShop.RECEIVED)
                    .containsExactly(new Dated(null, null, null, Arrays.asList(may, null), afternoon, may));
        }
    }
}
