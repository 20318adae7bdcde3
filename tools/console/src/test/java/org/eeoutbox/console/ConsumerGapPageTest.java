package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
@Tag("smoke")
class ConsumerGapPageTest extends EmbeddedConsole {
    /** Release 8 has stored all of these names but the first. */
    @ParameterizedTest
    @ValueSource(strings = {"CATCH_UP", "REPLAY", "REPLAY_IN_EACH_STORE", "OTHERS_REPEAT", "RELAX_ORDER"})
    void theOverviewNamesEachGapAndGivesOnlyASafeCommand(String remedy) {
        TABLES.miss("mailer", remedy);
        TABLES.miss("printer", "REPROCESS");

        var notices = VIEWER.get("").html().select(".consumer-gap");

        assertThat(notices.eachText()).hasSize(2).allMatch(text -> text.contains("'" + Tables.MARKUP + "' between"));
        assertThat(notices.select("code").eachText())
                .singleElement()
                .asString()
                .startsWith("outboxctl catch-up --channel='")
                .endsWith("--dry-run")
                .doesNotContain("--type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"seen_at = NOW() - INTERVAL '31' MINUTE", "missed_until = NOW() - INTERVAL '25' HOUR"})
    void aGapEndsWithItsConsumerOrAfterADay(String change) {
        TABLES.miss("mailer", "REPLAY");
        TABLES.sql("UPDATE outbox_rollout SET " + change);

        assertThat(VIEWER.get("api/overview").json().getJsonArray("consumerGaps"))
                .isEmpty();
    }
}
