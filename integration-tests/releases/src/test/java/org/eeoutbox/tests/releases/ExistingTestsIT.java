package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds the test dependencies of docs/guide/existing-application.md to the first chapter's project. */
class ExistingTestsIT {

    private static final String JUNIT_4 = """
            package shop;

            public class OldTest {
                @org.junit.Test
                public void runs() {
                    org.junit.Assert.assertEquals(0, new Invoice().total.signum());
                }
            }
            """;

    private static final String ON_THE_KIT = """
            package shop;

            import static org.assertj.core.api.Assertions.assertThat;

            import org.eeoutbox.testing.junit.*;

            @OutboxTest
            class NewTest {
                @jakarta.inject.Inject Orders orders;
                @jakarta.persistence.PersistenceUnit jakarta.persistence.EntityManagerFactory unit;

                @org.junit.jupiter.api.Test
                void runs(TestOutbox outbox) {
                    orders.place(java.math.BigDecimal.TEN);
                    outbox.relay();

                    assertThat(orders.invoices()).hasSize(1);
                    assertThat(unit.unwrap(org.hibernate.SessionFactory.class)).isNotNull();
                    assertThat(new jakarta.ws.rs.NotFoundException().getResponse().getStatus()).isEqualTo(404);
                    assertThat(org.eeoutbox.testing.server.ServerOutbox.jar()).hasExtension("jar");
                }
            }
            """;

    @Test
    void junit4HibernateAndJerseyWorkBesideTheKit(@TempDir Path directory) throws IOException {
        String dependencies = Stream.of("docs/guide/existing-application.md", "docs/topics/server-tests.md")
                .flatMap(page -> Markdown.page(page).code("xml").stream())
                .filter(block -> block.startsWith("<dependency>"))
                .collect(Collectors.joining("", GettingStarted.testKit(), "</dependencies>"));
        Path project = TutorialProject.create(directory, pom -> pom.replace("</dependencies>", dependencies));
        Path tests = Files.createDirectories(project.resolve("src/test/java/shop"));
        Files.writeString(tests.resolve("OldTest.java"), JUNIT_4);
        Files.writeString(tests.resolve("NewTest.java"), ON_THE_KIT);

        maven(directory).run(project, "test");

        for (String test : List.of("OldTest", "NewTest")) {
            assertThat(project.resolve("target/surefire-reports/shop." + test + ".txt"))
                    .content()
                    .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
        }
    }

    @Test
    void surefire2DoesNotSkipJunit4TestsInSilence(@TempDir Path directory) throws IOException {
        String kit = GettingStarted.testKit();
        Path project = TutorialProject.create(
                directory,
                pom -> pom.replace("3.7.0", "2.22.2")
                        .replace(
                                "</dependencies>",
                                kit
                                        + "<dependency><groupId>junit</groupId><artifactId>junit</artifactId>"
                                        + "<version>4.13.2</version><scope>test</scope></dependency></dependencies>"));
        Path tests = Files.createDirectories(project.resolve("src/test/java/shop"));
        Files.writeString(tests.resolve("OldTest.java"), JUNIT_4);
        Files.writeString(
                tests.resolve("NewTest.java"),
                "package shop; @org.eeoutbox.testing.junit.OutboxTest class NewTest { @org.junit.jupiter.api.Test void runs() {} }");
        Maven maven = maven(directory);

        assertThatThrownBy(() -> maven.run(project, "test")).hasMessageContaining("such as shop.OldTest, do not run");
    }

    /** Installs a clone of the last commit, unless {@code -Doutbox.tests.installed} selects the installed artifacts. */
    static Maven maven(Path directory) throws IOException {
        if (Boolean.getBoolean("outbox.tests.installed")) {
            return Maven.ofThisBuild();
        }
        Maven maven = Maven.withoutOutbox(directory.resolve("repository"));
        Command.run(
                directory,
                List.of("git", "clone", GettingStarted.CHECKOUT.toUri().toString(), "clone"));
        maven.run(directory.resolve("clone"), "install", "-Dlibraries");
        return maven;
    }
}
