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

    /** Set 4 is the example's own. */
    @ParameterizedTest
    @ValueSource(ints = {4, 5})
    void theExampleOfRelease10LogsNoWarning(int defaults) throws IOException {
        String config = "src/main/resources/application.properties";
        QuarkusProject project =
                QuarkusProject.copyOf(Checkout.root().resolve("compatibility/apps/release-10/quarkus"));
        project.replace(config, "outbox.defaults=4", "outbox.defaults=" + defaults);
        assertThat(project.directory().resolve(config)).content().contains("outbox.defaults=" + defaults);

        String output = project.maven("verify");

        assertThat(output).contains("Tests run: 3, Failures: 0, Errors: 0");
        assertThat(output.lines())
                .filteredOn(line -> line.contains("OUTBOX-"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
    }
}
