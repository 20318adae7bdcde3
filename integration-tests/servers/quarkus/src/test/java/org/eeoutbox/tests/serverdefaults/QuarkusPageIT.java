package org.eeoutbox.tests.serverdefaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.eeoutbox.lab.Markdown;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
@Tag("smoke")
class QuarkusPageIT {

    /** The example has no broker. The tests of Kafka and RabbitMQ use those keys. */
    @Test
    void theCodeOnThePageIsTheExamples() throws IOException {
        StringBuilder example = new StringBuilder(Files.readString(QuarkusProject.EXAMPLE.resolve("pom.xml")));
        try (Stream<Path> files = Files.walk(QuarkusProject.EXAMPLE.resolve("src"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                example.append(Files.readString(file));
            }
        }

        assertThat(Markdown.page("docs/topics/quarkus.md").code("java", "xml", "properties"))
                .filteredOn(block -> !block.contains("mp.messaging."))
                .isNotEmpty()
                .allSatisfy(block -> assertThat(example).containsIgnoringWhitespaces(block));
    }
}
