package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class VersionTest {

    @Test
    void printsTheArtifactsVersionWithoutADatabase() {
        Answer answer = InProcess.run(Map.of(), "--version");

        assertThat(answer.exitCode()).isZero();
        assertThat(answer.out()).matches("outboxctl \\d\\S+\\R");
        assertThat(Path.of("pom.xml"))
                .content()
                .contains("<version>" + answer.out().strip().substring("outboxctl ".length()) + "</version>");
    }
}
