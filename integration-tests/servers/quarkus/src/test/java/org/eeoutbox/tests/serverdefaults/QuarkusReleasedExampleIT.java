package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.eeoutbox.lab.ReleasedExample;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds each release's example, on the version of Quarkus that it had, with today's extension. */
@NullMarked
class QuarkusReleasedExampleIT {

    @ParameterizedTest
    @CsvSource({"release-7, 1", "release-8, 3", "release-9, 3"})
    void anOrderIsBilled(String release, int tests) throws IOException {
        assertThat(recorded(release).maven("verify")).contains("Tests run: " + tests + ", Failures: 0, Errors: 0");
    }

    /** Release 10's is on set 4, and the later ones on set 5. */
    @ParameterizedTest
    @ValueSource(strings = {"release-10", "release-11", "release-12"})
    void theExampleLogsNoWarning(String release) throws IOException {
        String output = recorded(release).maven("verify");

        assertThat(output).contains("Tests run: 3, Failures: 0, Errors: 0");
        assertThat(output.lines())
                .filteredOn(line -> line.contains("OUTBOX-"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
    }

    private static QuarkusProject recorded(String release) throws IOException {
        ReleasedExample example = ReleasedExample.of(release, "quarkus");
        QuarkusProject project = QuarkusProject.copyOf(example.files());
        if (example.properties().isPresent()) {
            project.write(
                    "src/main/resources/application.properties",
                    example.properties().get());
        }
        return project;
    }
}
