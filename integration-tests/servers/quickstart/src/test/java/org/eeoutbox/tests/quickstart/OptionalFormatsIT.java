package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application that uses neither Avro nor Protobuf gets nothing of them. */
@Tag("smoke")
class OptionalFormatsIT {

    private static final Pattern OF_FORMATS = Pattern.compile("avro|protobuf|apicurio|confluent|commons-compress");

    @Test
    void theWarsOfTheLocalAndTheKafkaStarterHaveNoneOfTheirJars() throws IOException {
        for (Path war : List.of(GettingStarted.LOCAL_WAR, GettingStarted.WAR)) {
            try (ZipFile zip = new ZipFile(war.toFile())) {
                assertThat(zip.stream().map(ZipEntry::getName))
                        .anyMatch(name -> name.startsWith("WEB-INF/lib/outbox-api"))
                        .noneMatch(OF_FORMATS.asPredicate());
            }
        }
    }

    @Test
    void noOtherLibraryOfOursDeclaresThem() throws IOException {
        List<String> modules = Pattern.compile(
                        "<module>((?:outbox-|connectors/|starters/|tools/|extensions/).*)</module>")
                .matcher(Files.readString(GettingStarted.CHECKOUT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .filter(module -> !List.of("starters/bom", "extensions/avro", "extensions/protobuf")
                        .contains(module))
                .toList();

        assertThat(modules)
                .contains("starters/standard", "tools/testing")
                .allSatisfy(module -> assertThat(
                                GettingStarted.CHECKOUT.resolve(module).resolve("pom.xml"))
                        .content()
                        .doesNotContainPattern(OF_FORMATS));
    }
}
