package org.eeoutbox.tests.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.Checkout;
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
        Path example = Checkout.root().resolve("compatibility/apps/" + release + "/quarkus");

        assertThat(QuarkusProject.copyOf(example).maven("verify"))
                .contains("Tests run: " + tests + ", Failures: 0, Errors: 0");
    }

    /** Release 10's is on set 4, and release 11's on set 5. */
    @ParameterizedTest
    @ValueSource(strings = {"release-10", "release-11"})
    void theExampleLogsNoWarning(String release) throws IOException {
        QuarkusProject project =
                QuarkusProject.copyOf(Checkout.root().resolve("compatibility/apps/" + release + "/quarkus"));

        String output = project.maven("verify");

        assertThat(output).contains("Tests run: 3, Failures: 0, Errors: 0");
        assertThat(output.lines())
                .filteredOn(line -> line.contains("OUTBOX-"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
    }
}
