package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class BlockedEventPageTest extends EmbeddedConsole {

    private static final String SUCCESSOR = "event?id=" + Tables.SUCCESSOR;

    @Test
    void theBlockerIsLinked() {
        assertThat(VIEWER.get(SUCCESSOR)
                        .html()
                        .expectFirst("a:contains(Another event)")
                        .attr("href"))
                .endsWith("event/id=" + Tables.POISON);
        assertThat(VIEWER.get("api/" + SUCCESSOR).json().getInt("blockerSequence"))
                .isEqualTo(2);
    }
}
