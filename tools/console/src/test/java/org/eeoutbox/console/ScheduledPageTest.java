package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.eeoutbox.console.Client.Reply;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class ScheduledPageTest extends EmbeddedConsole {

    @Test
    void listsTheNextEventFirst() {
        assertThat(VIEWER.get("scheduled").text()).contains("No scheduled events match.");
        TABLES.schedule("2999-02-01T00:00:00Z");
        TABLES.schedule("2999-01-01T00:00:00Z");

        Reply first = VIEWER.get("scheduled?limit=1");
        Reply second = VIEWER.get(first.html().expectFirst("a[rel=next]").absUrl("href"));

        assertThat(first.html().select("tbody").text()).startsWith("2999-01-01").contains(Tables.MARKUP, "yes");
        assertThat(first.html().select("x-text")).isEmpty();
        assertThat(second.html().select("tbody").text()).startsWith("2999-02-01");
        assertThat(VIEWER.get("api/scheduled").json().getJsonArray("items")).hasSize(2);
        assertThat(VIEWER.get("scheduled?cursor=nonsense").status()).isEqualTo(400);
    }
}
