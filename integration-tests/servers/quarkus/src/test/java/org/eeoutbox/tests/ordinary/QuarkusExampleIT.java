package org.eeoutbox.tests.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.ordinary.QuarkusShop.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.junit.jupiter.api.Test;

/** examples/quarkus, which has no messaging extension. */
class QuarkusExampleIT {

    private static final Path EXAMPLE = Path.of("../../../examples/quarkus");

    @Test
    void itsQuarkusTestPasses() throws IOException {
        assertThat(QuarkusProject.copyOf(EXAMPLE).maven("verify")).contains("Tests run: 1, Failures: 0, Errors: 0");
    }

    @Test
    void itsClassesAreTheTutorials() throws IOException {
        try (Stream<Path> files = Files.list(EXAMPLE.resolve("src/main/java/shop"))) {
            assertThat(files)
                    .hasSize(4)
                    .allSatisfy(file -> assertThat(file)
                            .hasSameTextualContentAs(
                                    EXAMPLE.resolveSibling("quickstart").resolve(EXAMPLE.relativize(file))));
        }
    }

    @Test
    void devModeReloadsAConsumerWithoutASecondRelay() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE);
        try (QuarkusProcess dev = QuarkusProcess.inDevMode(project)) {
            assertBilled(dev, "10", "10.00");
            long timers = timers(dev, project);

            project.replace("src/main/java/shop/Invoice.java", "order.total()", "order.total().negate()");
            eventually().until(() -> {
                dev.get("orders/invoices");
                return dev.logText().contains("Live reload total time");
            });

            assertBilled(dev, "20", "-20.00");
            assertThat(dev.logText())
                    .containsSubsequence("OUTBOX-200", "OUTBOX-201", "OUTBOX-200")

                    // Hibernate drops and creates the tables at each reload, which OUTBOX-141 reports.
                    .doesNotContainPattern("(WARN|ERROR).*OUTBOX-(?!141)");
            assertThat(timers).isPositive();
            eventually().until(() -> timers(dev, project) <= timers);
        }
    }

    private static void assertBilled(QuarkusProcess dev, String total, String billed) {
        assertThat(dev.post("orders", "total=" + total).statusCode()).isEqualTo(204);
        eventually()
                .untilAsserted(
                        () -> assertThat(dev.get("orders/invoices").body()).containsOnlyOnce("\"total\":" + billed));
    }

    /** Dev mode runs in a child of Maven. */
    private static long timers(QuarkusProcess dev, QuarkusProject project) throws IOException {
        long pid = ProcessHandle.of(dev.pid())
                .orElseThrow()
                .children()
                .findFirst()
                .orElseThrow()
                .pid();
        String jcmd = Path.of(System.getProperty("java.home"), "bin/jcmd").toString();
        return Command.run(project.directory(), List.of(jcmd, Long.toString(pid), "Thread.print"))
                .lines()
                .filter(line -> line.startsWith("\"outbox-timer"))
                .count();
    }

    @Test
    void aMultitenantUnitIsRefusedByName() {
        assertThatThrownBy(() -> QuarkusProject.copyOf(EXAMPLE)
                        .maven("package", "-DskipTests", "-Dquarkus.hibernate-orm.multitenant=DISCRIMINATOR"))
                .hasMessageContaining("does not support tenants");
    }

    @Test
    void aNativeBuildIsRefusedByName() {
        assertThatThrownBy(() ->
                        QuarkusProject.copyOf(EXAMPLE).maven("package", "-DskipTests", "-Dquarkus.native.enabled=true"))
                .hasMessageContaining("does not support native images");
    }
}
