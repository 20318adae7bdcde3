package org.eeoutbox.tests.serverdefaults;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.serverdefaults.QuarkusProject.EXAMPLE;
import static org.eeoutbox.tests.serverdefaults.QuarkusShop.eventually;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** examples/quarkus, which has no messaging extension. */
class QuarkusExampleIT {

    @Test
    void itsQuarkusTestPasses() throws IOException {
        assertThat(QuarkusProject.copyOf(EXAMPLE).maven("verify")).contains("Tests run: 3, Failures: 0, Errors: 0");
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

            reloadWithNegativeInvoices(dev, project);

            assertBilled(dev, "20", "-20.00");
            assertThat(dev.logText())
                    .containsSubsequence("OUTBOX-200", "OUTBOX-201", "OUTBOX-200")

                    // Hibernate drops and creates the tables at each reload, which OUTBOX-141 reports.
                    .doesNotContainPattern("(WARN|ERROR).*OUTBOX-(?!141)");
            assertThat(timers).isPositive();
            eventually().until(() -> timers(dev, project) <= timers);
        }
    }

    @Test
    void devModeOpensTheConsoleOnlyToLocalhost() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE).remove("quarkus-elytron-security-properties-file");
        project.write("config/application.properties", """
                quarkus.http.root-path=/shop
                quarkus.http.host-validation.require-localhost=false
                quarkus.http.proxy.proxy-address-forwarding=true
                """);
        try (QuarkusProcess dev = QuarkusProcess.inDevMode(project)) {
            assertThat(dev.get("shop/q/dev-ui/devui-data.js").body()).contains("\"/shop/outbox-console/\"");
            assertThat(statusOfConsole(dev, "Host: localhost:8080")).contains("200");
            assertThat(statusOfConsole(dev, "Host: localhost.example")).contains("403");
            assertThat(statusOfConsole(dev, "Host: localhost\r\nX-Forwarded-For: 192.0.2.1"))
                    .contains("403");
        }
    }

    /** The JDK's client does not let a test set the host. */
    private static String statusOfConsole(QuarkusProcess dev, String headers) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), dev.uri().getPort())) {
            socket.getOutputStream()
                    .write(("GET /shop/outbox-console/ HTTP/1.1\r\n" + headers + "\r\n\r\n").getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
        }
    }

    static void reloadWithNegativeInvoices(QuarkusProcess dev, QuarkusProject project) throws IOException {
        project.replace("src/main/java/shop/Invoice.java", "order.total()", "order.total().negate()");
        eventually().until(() -> {
            dev.get("orders/invoices");
            return dev.logText().contains("Live reload total time");
        });
    }

    static void assertBilled(QuarkusProcess dev, String total, String billed) {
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

    @ParameterizedTest
    @CsvSource({
        "io.quarkus, quarkus-hibernate-reactive, ${quarkus.version}, does not support Hibernate Reactive",
        "org.eeoutbox, outbox-jms, 0.1.0-SNAPSHOT, Remove the dependency org.eeoutbox:outbox-jms"
    })
    void anUnsupportedDependencyIsRefusedByName(String group, String artifact, String version, String error)
            throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE);
        project.replace(
                "pom.xml",
                "\n  </dependencies>",
                "<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency></dependencies>"
                        .formatted(group, artifact, version));

        assertThatThrownBy(() -> project.maven("package", "-DskipTests")).hasMessageContaining(error);
    }

    @Test
    void theConsoleWithoutUndertowNamesTheDependency() {
        assertThatThrownBy(() -> QuarkusProject.copyOf(EXAMPLE)
                        .remove("quarkus-undertow")
                        .maven("package", "-DskipTests"))
                .hasMessageContaining("Add the dependency io.quarkus:quarkus-undertow");
    }

    /** Quarkus finds this before the outbox does. */
    @Test
    void anApplicationWithOnlyANamedDataSourceIsToldToConfigureTheDefaultOne() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE);
        project.write("src/main/resources/application.properties", """
                quarkus.datasource.shop.db-kind=h2
                quarkus.hibernate-orm.shop.datasource=shop
                quarkus.hibernate-orm.shop.packages=shop
                """);

        assertThatThrownBy(() -> project.maven("package", "-DskipTests"))
                .hasMessageContainingAll("org.eeoutbox.jpa.EventRow", "configure datasource '<default>'");
    }

    @Test
    void aUnitOfPersistenceXmlIsRefusedByName() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE);
        project.write("src/main/resources/META-INF/persistence.xml", """
                <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
                  <persistence-unit name="shop" transaction-type="JTA"/>
                </persistence>
                """);

        assertThatThrownBy(() -> project.maven("package", "-DskipTests"))
                .hasMessageContaining("without the default persistence unit");
    }

    @Test
    void aTenantsBeanIsRefusedByName() throws IOException {
        QuarkusProject project = QuarkusProject.copyOf(EXAMPLE);
        project.write("src/main/java/shop/OneTenant.java", """
                package shop;

                import java.util.Optional;

                @jakarta.enterprise.context.ApplicationScoped
                public class OneTenant implements org.eeoutbox.spi.Tenants {
                    public Optional<String> current() { return Optional.of("acme"); }
                    public boolean exists(String tenant) { return true; }
                    public void runAs(String tenant, Runnable call) { call.run(); }
                }
                """);

        assertThatThrownBy(() -> project.maven("test")).hasMessageContaining("Remove the bean of type");
    }

    @Test
    void aNativeBuildIsRefusedByName() {
        assertThatThrownBy(() ->
                        QuarkusProject.copyOf(EXAMPLE).maven("package", "-DskipTests", "-Dquarkus.native.enabled=true"))
                .hasMessageContaining("does not support native images");
    }
}
