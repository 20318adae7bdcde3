package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.eeoutbox.lab.brokers.BrokerKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrokerKindTest {

    @Test
    void aWarWithAnotherNettyEndsUpWithOneVersion(@TempDir Path directory) throws IOException {
        War war = War.create(directory.resolve("shop.war"))
                .withFile("WEB-INF/lib/netty-common-4.1.1.Final.jar", "")
                .withFile("WEB-INF/lib/netty-transport-native-unix-common-4.1.1.Final.jar", "")
                .withFile("WEB-INF/lib/vertx-core-4.0.0.jar", "");

        List<String> jars = libraries(BrokerKind.JMS.withConnector(war.path(), directory));

        assertThat(jars)
                .contains("vertx-core-4.0.0.jar")
                .anyMatch(jar -> jar.startsWith("artemis-core-client-"))
                .anyMatch(jar -> jar.startsWith("netty-transport-native-epoll-"))
                .anyMatch(jar -> jar.startsWith("netty-transport-native-unix-common-"));
        assertThat(jars.stream()
                        .filter(jar -> jar.startsWith("netty-"))
                        .map(jar -> jar.replaceFirst(".*?-([0-9.]+Final).*", "$1"))
                        .distinct())
                .hasSize(1);
    }

    private static List<String> libraries(Path war) throws IOException {
        try (ZipFile zip = new ZipFile(war.toFile())) {
            return zip.stream()
                    .map(ZipEntry::getName)
                    .map(name -> name.replace("WEB-INF/lib/", ""))
                    .toList();
        }
    }
}
