package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.eeoutbox.lab.Checkout;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Markdown.Sample;

/** The samples of docs/guide/01-getting-started.md. */
public final class GettingStarted {
    public static final Path CHECKOUT = Checkout.root();
    public static final Path QUICKSTART = CHECKOUT.resolve("examples/quickstart");
    public static final String CONFIG = "META-INF/microprofile-config.properties";

    /** The quickstart, built against the working tree. */
    public static final Path LOCAL_WAR = CHECKOUT.resolve("integration-tests/servers/quickstart-local/target/shop.war");

    /** The same with {@code outbox-starter-payara}. */
    public static final Path WAR = CHECKOUT.resolve("integration-tests/servers/quickstart/target/shop.war");

    private GettingStarted() {}

    /** The content of each file that the page tells its reader to create, by path. */
    public static Map<String, String> files() throws IOException {
        return Markdown.parse(page()).blocks().stream()
                .filter(block -> !block.file().isEmpty())
                .collect(Collectors.toMap(Sample::file, Sample::text));
    }

    /** The configuration with which the shop reads its own topic. */
    public static String kafkaConfig(String bootstrapServers) throws IOException {
        return files().get("src/main/resources/" + CONFIG)
                + sample("docs/topics/brokers/kafka.md", "properties", "orders-loopback")
                        .replace("localhost:9092", bootstrapServers);
    }

    /** The dependencies that the guide's chapter on Kafka adds. */
    public static String kafkaDependencies() {
        return sample("docs/guide/07-kafka.md", "xml", "outbox-kafka");
    }

    private static String sample(String page, String language, String text) {
        return Markdown.page(page).code(language).stream()
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /** The dependency that the page's test needs. */
    public static String testKit() throws IOException {
        return blocks(page(), "xml").stream()
                .filter(block -> block.contains("outbox-testing"))
                .findFirst()
                .orElseThrow();
    }

    public static List<String> blocks(String markdown, String... languages) {
        return Markdown.parse(markdown).code(languages);
    }

    public static String page() throws IOException {
        return Files.readString(CHECKOUT.resolve("docs/guide/01-getting-started.md"));
    }

    /** Notices an accidental dependency, which every application would get. */
    public static void assertLibrariesOfLocalStarter(Path file) throws IOException {
        try (ZipFile war = new ZipFile(file.toFile())) {
            assertThat(war.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".jar")))
                    .map(jar -> jar.replaceAll("^WEB-INF/lib/|-\\d.*", ""))
                    .containsExactlyInAnyOrder(
                            "outbox-api",
                            "outbox-ejb-relay",
                            "outbox-hibernate",
                            "outbox-jpa",
                            "outbox-jpa-mapping",
                            "outbox-starter-local",
                            "microprofile-reactive-messaging-api",
                            "microprofile-reactive-streams-operators-api",
                            "microprofile-reactive-streams-operators-core",
                            "reactive-streams",
                            "uuid-creator");
        }
    }
}
