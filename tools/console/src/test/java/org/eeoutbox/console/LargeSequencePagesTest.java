package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class LargeSequencePagesTest extends EmbeddedConsole {

    @Test
    void aPageThatShowsOneExplainsIt() {
        List<String> pages = List.of("events", url(Query.EVENT));
        assertThat(pages).allSatisfy(page -> assertThat(VIEWER.get(page).text()).doesNotContain("10^15"));

        TABLES.sql("UPDATE outbox_quarantine SET sequence = 1000000000000001");

        assertThat(pages)
                .allSatisfy(page -> assertThat(VIEWER.get(page).text())
                        .contains("1000000000000001")
                        .containsOnlyOnce("outbox.aggregate.retention"));
        for (Query query : List.of(Query.AGGREGATE, Query.TIMELINE)) {
            assertThat(VIEWER.get(url(query)).text())
                    .contains("quarantined")
                    .doesNotContain("1000000000000001", "10^15");
        }
    }
}
