package org.eeoutbox.tests.quickstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The samples of docs/getting-started.md. */
final class GettingStarted {
    static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
    static final Path QUICKSTART = CHECKOUT.resolve("examples/quickstart");
    static final String CONFIG = "META-INF/microprofile-config.properties";

    /** The quickstart, built against the working tree. */
    static final Path LOCAL_WAR = CHECKOUT.resolve("integration-tests/quickstart-local/target/shop.war");

    /** The same with {@code outbox-starter-payara}. */
    static final Path WAR = Path.of("target/shop.war").toAbsolutePath();

    private GettingStarted() {}

    /** The content of each file that the page tells its reader to create, by path. */
    static Map<String, String> files() throws IOException {
        return Pattern.compile("(?ms)^`([^`\\n]+)`\n\n```\\w+\n(.*?)^```")
                .matcher(page())
                .results()
                .collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
    }

    /** The configuration after the page's section on Kafka. */
    static String kafkaConfig(String bootstrapServers) throws IOException {
        return String.join("", blocks(page(), "properties")).replace("localhost:9092", bootstrapServers);
    }

    /** The dependency that the page's test needs. */
    static String testKit() throws IOException {
        return blocks(page(), "xml").stream()
                .filter(block -> block.contains("outbox-testing"))
                .findFirst()
                .orElseThrow();
    }

    static List<String> blocks(String markdown, String languages) {
        return Pattern.compile("(?ms)^```(?:" + languages + ")\n(.*?)^```")
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    static String page() throws IOException {
        return Files.readString(CHECKOUT.resolve("docs/getting-started.md"));
    }
}
