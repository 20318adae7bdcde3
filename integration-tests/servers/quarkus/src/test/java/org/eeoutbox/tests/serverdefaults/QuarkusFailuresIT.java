package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs the tests in src/test/failures on the example, whose results must show a failing consumer. */
@NullMarked
class QuarkusFailuresIT {

    @Test
    void aConsumersFailureFailsItsOwnTest() throws IOException {
        String output = QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .with(Path.of("src/test/failures"))
                .maven("test", "-Dtest=FailuresTest", "-Dmaven.test.failure.ignore");

        assertThat(output)
                .contains(
                        "Tests run: 7, Failures: 2, Errors: 0",
                        "call outbox.expectFailure(NullPointerException.class) first.")
                .containsPattern(
                        "redWithABrokenConsumer.* The consumer 'audit' of channel 'orders' failed .*No auditor")
                .containsPattern(
                        "redWithAnUnmetExpectation.* The test expects a consumer to fail with java.lang.NullPointerException");
    }
}
