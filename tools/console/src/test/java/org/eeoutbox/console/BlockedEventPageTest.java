package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BlockedEventPageTest extends EmbeddedConsole {

    private static final String SUCCESSOR = "event?id=" + Tables.SUCCESSOR;

    @Test
    void theBlockerIsNamedByItsSequence() {
        assertThat(VIEWER.get(SUCCESSOR).text()).contains("Event #2 has blocked this aggregate");
        assertThat(VIEWER.get("api/" + SUCCESSOR).json().getInt("blockerSequence"))
                .isEqualTo(2);
    }
}
