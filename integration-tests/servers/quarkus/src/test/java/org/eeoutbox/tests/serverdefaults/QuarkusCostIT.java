package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Compares the memory that the threads of HTTP requests allocate, which does not depend on the machine's speed. */
@NullMarked
class QuarkusCostIT {

    private static final int REQUESTS = 2000;

    /** Capture observes all events, so Quarkus still creates the three of the request context. */
    private static final int MAX_EXTRA_BYTES = 2048;

    @Test
    void aSecuredRequestThatFiresNothingAllocatesLittleMoreThanWithoutTheOutbox() throws IOException {
        QuarkusProject plain = project().remove("outbox-quarkus").add("quarkus-hibernate-orm", "outbox-api");
        Files.delete(plain.directory().resolve("src/main/java/shop/Billing.java"));

        double without = bytesPerRequest(plain);
        double with = bytesPerRequest(project());

        System.out.printf("Bytes per request: %.0f without the outbox, %.0f with it%n", without, with);
        assertThat(with).isLessThan(without + MAX_EXTRA_BYTES);
    }

    private static QuarkusProject project() throws IOException {
        return QuarkusProject.copyOf(QuarkusProject.EXAMPLE)
                .with(Path.of("src/test/cost"))
                .remove("outbox-console", "outbox-jackson", "quarkus-undertow");
    }

    private static double bytesPerRequest(QuarkusProject project) throws IOException {
        project.maven("package", "-Dmaven.test.skip");
        try (QuarkusProcess application = QuarkusProcess.start(project, List.of())) {
            long warm = allocatedAfterRequests(application);
            return (allocatedAfterRequests(application) - warm) / (double) REQUESTS;
        }
    }

    private static long allocatedAfterRequests(QuarkusProcess application) {
        for (int i = 0; i < REQUESTS; i++) {
            assertThat(application.getAs(QuarkusService.CUSTOMER, "memory").statusCode())
                    .isEqualTo(200);
        }
        return Long.parseLong(
                application.getAs(QuarkusService.CUSTOMER, "memory/allocated").body());
    }
}
