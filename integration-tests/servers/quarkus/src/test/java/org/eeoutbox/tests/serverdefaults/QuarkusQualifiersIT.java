package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs the tests in src/test/qualifiers on the example, since ArC reports an event's qualifiers by its own rules. */
@NullMarked
class QuarkusQualifiersIT {

    @Test
    void consumersQualifiersAreCheckedAsOnAServer() throws IOException {
        String output = QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .with(Path.of("src/test/qualifiers"))
                .maven("test", "-Dtest=QualifiersTest");

        assertThat(output).contains("Tests run: 3, Failures: 0, Errors: 0");
    }
}
