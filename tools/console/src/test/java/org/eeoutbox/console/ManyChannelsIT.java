package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The charts of {@link ManyChannelsTest}'s incident. */
class ManyChannelsIT extends EmbeddedConsole {

    @AutoClose
    private final Browser browser = new Browser();

    @Test
    void theChartsNameTheSickAndTheBusiestChannelsAndCombineTheRest() throws IOException {
        ManyChannelsTest.stageIncident();
        browser.logIn(BASE, "operator", Client.PASSWORD);
        browser.strings("[document.getElementById('refresh').checked = false]");

        assertThat(legend("throughput", "row.cells[0].innerText + ' ' + row.cells[1].innerText"))
                .containsExactly(
                        "warehouse › picking 0.4",
                        "warehouse 20",
                        "suppliers 19",
                        "reviews 18",
                        "17 others, highest 17");
        String colour = "row.querySelector('.u-marker').style.borderColor";
        assertThat(legend("throughput", colour)).doesNotHaveDuplicates().isEqualTo(legend("lag", colour));
        browser.check("many-channels");
    }

    private List<String> legend(String chart, String ofRow) {
        return browser.strings(
                "[...document.querySelectorAll('#" + chart + " .u-series')].slice(1).map(row => " + ofRow + ")");
    }
}
