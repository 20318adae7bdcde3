package org.eeoutbox.tests.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.eeoutbox.lab.Checkout;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Builds each release's example, on the version of Quarkus that it had, with today's extension. */
@NullMarked
class QuarkusReleasedExampleIT {

    @ParameterizedTest
    @CsvSource({"release-7, 1", "release-8, 3"})
    void anOrderIsBilled(String release, int tests) throws IOException {
        Path example = Checkout.root().resolve("compatibility/apps/" + release + "/quarkus");

        assertThat(QuarkusProject.copyOf(example).maven("verify"))
                .contains("Tests run: " + tests + ", Failures: 0, Errors: 0");
    }
}
