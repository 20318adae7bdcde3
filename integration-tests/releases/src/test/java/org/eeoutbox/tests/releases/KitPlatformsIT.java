package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the test kit in the first chapter's project, with the APIs, providers and JUnit that a pom can select. */
@NullMarked
class KitPlatformsIT {
    private static final String EE_10 = "10.0.0";
    private static final String EE_11 = "11.0.0";
    private static final Markdown DATA_PAGE = Markdown.page("docs/topics/jakarta-data.md");

    private static final String BILLS = """
            package shop;

            import static org.assertj.core.api.Assertions.assertThat;

            import org.eeoutbox.testing.junit.*;

            @OutboxTest
            class BillsTest {
                @jakarta.inject.Inject Orders orders;
                @jakarta.persistence.PersistenceContext jakarta.persistence.EntityManager em;

                @org.junit.jupiter.api.Test
                void bills(TestOutbox outbox) {
                    orders.place(java.math.BigDecimal.TEN);
                    outbox.inRolledBackTransaction(() -> orders.place(java.math.BigDecimal.ONE));
                    outbox.relay();

                    assertThat(orders.invoices()).hasSize(1);
                    %s
                }
            }
            """;

    private static final String CUSTOMER = """
            package shop;

            import jakarta.persistence.*;

            @Entity
            public class Customer {
                @Embeddable
                public record Address(String street, String city) {}

                @Id public long id;
                @Embedded public Address address = new Address("High Street", "Oxford");
            }
            """;

    private static final String NEW_METHOD = "em.createQuery(\"SELECT i FROM Invoice i\").getSingleResultOrNull();";

    private static final String EMBEDDED_RECORD = """
            var addresses = "SELECT c.address FROM Customer c";
            assertThat(em.createQuery(addresses).getSingleResultOrNull()).isNull();
            outbox.inTransaction(() -> em.persist(new Customer()));
            assertThat(em.createQuery(addresses).getSingleResultOrNull()).isEqualTo(new Customer().address);
            """;

    private static final String RESOURCES = """
            package shop;

            import org.eeoutbox.testing.junit.*;
            import org.junit.jupiter.api.*;

            class ResourcesTest {
                @jakarta.enterprise.context.ApplicationScoped
                static class Bean {
                    void stop(@jakarta.enterprise.event.Observes jakarta.enterprise.event.Shutdown event) {
                        System.out.println("The container stops.");
                    }
                }

                static class Server implements TestDatabase, AutoCloseable {
                    public String jdbcUrl() { return Assumptions.abort("Only its end matters."); }
                    public void close() { System.out.println("The database stops."); }
                }

                @Nested @OutboxTest(beans = Bean.class) class OnH2 { @Test void runs() {} }
                @Nested @OutboxTest(database = Server.class) class OnAServer { @Test void runs() {} }
            }
            """;

    @TempDir
    static Path directory;

    private static Maven maven;

    @BeforeAll
    static void install() throws IOException {
        maven = ExistingTestsIT.maven(directory);
    }

    /** With the kit before the platform's API, which must still select the versions of its parts. */
    @Test
    void persistence32WorksWithTheEclipseLinkThatAMessageNames() throws IOException {
        String kit = GettingStarted.testKit();
        String eclipseLink = block(Markdown.page("docs/topics/test-kit.md"), "org.eclipse.persistence.jpa");
        String advice = eclipseLink.replaceAll(
                "(?s).*<groupId>(.*)</groupId>.*<artifactId>(.*)</artifactId>.*<version>(.*)</version>.*",
                "Add $1:$2:$3 as a test dependency.");
        Shop shop = new Shop(EE_11, pom -> first(pom.replace(kit, ""), kit));

        shop.write("src/test/java/shop/BillsTest.java", BILLS.formatted(NEW_METHOD));
        assertThat(shop.fails("test")).contains("Tests run: 2, Failures: 0, Errors: 1, Skipped: 0", advice);

        shop.write("src/main/java/shop/Customer.java", CUSTOMER);
        shop.write("src/test/java/shop/BillsTest.java", BILLS.formatted(EMBEDDED_RECORD));
        assertThat(shop.fails("test")).contains("Tests run: 2, Failures: 0, Errors: 2, Skipped: 0", advice);

        shop.edit("pom.xml", pom -> last(pom, eclipseLink));
        assertThat(shop.passes("test")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kit first", "Hibernate first", "Hibernate last", "BOM", "old ASM"})
    void anEe10ApplicationKeepsWorking(String variant) throws IOException {
        String kit = GettingStarted.testKit();
        String hibernate = block(Markdown.page("docs/guide/existing-application.md"), "hibernate-core");
        Shop shop = new Shop(EE_10, pom -> switch (variant) {
            case "kit first" -> first(pom.replace(kit, ""), kit);
            case "Hibernate first" -> first(pom, hibernate);
            case "Hibernate last" -> last(pom, hibernate);
            case "BOM" -> imported(pom, "jakarta.platform:jakarta.jakartaee-bom:" + EE_10);
            case "old ASM" -> last(pom, "<dependency>" + coordinates("org.ow2.asm:asm:9.7") + "</dependency>");
            default -> throw new IllegalArgumentException(variant);
        });
        String provider = variant.startsWith("Hibernate") ? "org.hibernate" : "org.eclipse";
        shop.write(
                "src/test/java/shop/BillsTest.java",
                BILLS.formatted("assertThat(em.getDelegate().getClass().getName()).startsWith(\"" + provider + "\");"
                        + "assertThat(jakarta.persistence.Persistence.getPersistenceUtil().isLoaded(this)).isTrue();"));

        assertThat(shop.passes("test")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void onlyACallOfARepositoryNeedsItsImplementation() throws IOException {
        Shop shop = withRepository(pom -> pom);

        assertThat(shop.fails("test"))
                .contains("Tests run: 2, Failures: 0, Errors: 1, Skipped: 0", "docs/topics/jakarta-data.md")
                .doesNotContain("WELD-001408");
        assertThat(shop.root.resolve("target/surefire-reports/shop.ContractTest.txt"))
                .content()
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void thePageOnJakartaDataWorksAndLeavesTheWarAlone() throws IOException {
        Shop shop = withRepository(pom -> withCompiler(pom, block(DATA_PAGE, "<executions>")));

        assertThat(shop.passes("test")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
        shop.edit(
                "src/main/java/shop/Invoices.java",
                source -> source.replace(
                        "{}", "{ @jakarta.data.repository.Query(\"SELECT count(this)\") long count(); }"));
        shop.edit(
                "src/test/java/shop/InvoicesTest.java",
                source -> source.replace("invoices.findAll()).hasSize(1)", "invoices.count()).isOne()"));
        assertThat(shop.passes("package")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");

        try (ZipFile war = new ZipFile(shop.root.resolve("target/shop.war").toFile())) {
            assertThat(war.stream().map(ZipEntry::getName))
                    .contains("WEB-INF/classes/shop/Invoices.class")
                    .noneMatch(name -> name.matches(".*(/shop/.*_|hibernate-core).*"));
        }
    }

    @Test
    void aBuildThatRunsTheProcessorNeedsOnlyHibernate() throws IOException {
        String paths = block(DATA_PAGE, "<executions>")
                .replaceAll("(?s).*(<annotationProcessorPaths>.*</annotationProcessorPaths>).*", "$1");
        Shop shop = withRepository(pom -> withCompiler(pom, "<configuration>" + paths + "</configuration>")
                .replaceFirst("(?s)(hibernate-core.*?<scope>)test", "$1provided"));

        assertThat(shop.passes("test")).contains("Tests run: 2, Failures: 0, Errors: 0, Skipped: 0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5.11.4", "6.1.3"})
    void junitClosesTheResourcesOnceWithoutAWarning(String version) throws IOException {
        Shop shop = new Shop(EE_11, pom -> imported(pom, "org.junit:junit-bom:" + version));
        shop.write("src/test/java/shop/ResourcesTest.java", RESOURCES);

        assertThat(shop.passes("test"))
                .containsOnlyOnce("The container stops.")
                .containsOnlyOnce("The database stops.")
                .doesNotContain("CloseableResource");
    }

    /** The consumer writes through the page's repository. */
    private static Shop withRepository(UnaryOperator<String> editPom) throws IOException {
        Shop shop = new Shop(EE_11, editPom);
        for (var sample : DATA_PAGE.blocks()) {
            if (!sample.file().isEmpty()) {
                shop.write(sample.file(), sample.text());
            }
        }
        shop.edit(
                "src/main/java/shop/Billing.java",
                source -> source.replace("EntityManager em;", "EntityManager em; @jakarta.inject.Inject Invoices all;")
                        .replace("em.persist(", "all.insert("));
        return shop;
    }

    private static String withCompiler(String pom, String settings) {
        return last(pom, block(DATA_PAGE, "hibernate-core"))
                .replace("<artifactId>maven-compiler-plugin", settings + "<artifactId>maven-compiler-plugin");
    }

    private static String block(Markdown page, String text) {
        return page.code("xml").stream()
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    private static String first(String pom, String dependency) {
        return pom.replace("<dependencies>", "<dependencies>" + dependency);
    }

    private static String last(String pom, String dependency) {
        return pom.replace("</dependencies>", dependency + "</dependencies>");
    }

    private static String imported(String pom, String bom) {
        return pom.replace(
                "<build>",
                "<dependencyManagement><dependencies><dependency>" + coordinates(bom)
                        + "<type>pom</type><scope>import</scope></dependency></dependencies></dependencyManagement><build>");
    }

    private static String coordinates(String artifact) {
        return artifact.replaceAll(
                "(.*):(.*):(.*)", "<groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>");
    }

    /** The project with the kit and its contract test. */
    private static final class Shop {
        final Path root;

        Shop(String platform, UnaryOperator<String> editPom) throws IOException {
            String kit = GettingStarted.testKit();
            root = TutorialProject.create(
                    directory,
                    pom -> editPom.apply(last(pom, kit)
                            .replaceFirst("(jakartaee-api</artifactId>\\s*<version>)[^<]+", "$1" + platform)));
            for (String file : List.of("outbox-contract.json", "src/test/java/shop/ContractTest.java")) {
                write(file, Files.readString(GettingStarted.QUICKSTART.resolve(file)));
            }
        }

        void write(String file, String text) throws IOException {
            Files.createDirectories(root.resolve(file).getParent());
            Files.writeString(root.resolve(file), text);
        }

        void edit(String file, UnaryOperator<String> change) throws IOException {
            String before = Files.readString(root.resolve(file));
            assertThat(change.apply(before)).isNotEqualTo(before);
            write(file, change.apply(before));
        }

        String passes(String phase) throws IOException {
            String output = run(phase);
            assertThat(output).contains("BUILD SUCCESS");
            return output;
        }

        String fails(String phase) throws IOException {
            String output = run(phase);
            assertThat(output).contains("BUILD FAILURE");
            return output;
        }

        private String run(String phase) throws IOException {
            Path log = Files.createTempFile(root, "maven", ".log");
            maven.run(root, "--fail-never", "--log-file", log.toString(), phase);
            return Files.readString(log);
        }
    }
}
