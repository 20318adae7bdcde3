package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class FooterTest extends EmbeddedConsole {

    @Test
    void namesTheVersionOfTheBuild() {
        String shown = VIEWER.get("").html().select("#release").text();

        assertThat(Path.of("pom.xml")).content().contains("<version>" + shown.replace("EE Outbox ", "") + "</version>");
    }
}
