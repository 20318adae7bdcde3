package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.eeoutbox.lab.Checkout;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Builds the last release's example, on the version of Quarkus that it had, with today's extension. */
@NullMarked
class QuarkusReleasedExampleIT {

    @Test
    void anOrderIsBilledWithoutAWarning() throws IOException {
        String output = QuarkusProject.copyOf(Checkout.root().resolve("compatibility/apps/release-14/quarkus"))
                .maven("verify");

        assertThat(output).contains("Tests run: 3, Failures: 0, Errors: 0");
        assertThat(output.lines())
                .filteredOn(line -> line.contains("OUTBOX-"))
                .isNotEmpty()
                .noneMatch(line -> line.contains("WARN") || line.contains("ERROR"));
    }
}
