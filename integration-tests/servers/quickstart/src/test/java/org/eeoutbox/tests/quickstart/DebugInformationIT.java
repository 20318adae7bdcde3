package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Debuggers, NullPointerException's messages and dependency scanners need these parts of the jars in a user's WAR. */
@Tag("smoke")
class DebugInformationIT {

    private static final String VERSION = System.getProperty("outbox.tests.version");

    @ParameterizedTest
    @CsvSource({
        "outbox-api, org.eeoutbox.OutboxMessage",
        "outbox-jpa, org.eeoutbox.jpa.capture.OutboxExtension",
        "outbox-ejb-relay, org.eeoutbox.relay.ejb.RelayExtension"
    })
    void classesHaveTheNamesOfLocalVariablesAndParameters(String artifact, String className) {
        StringWriter listing = new StringWriter();
        PrintWriter out = new PrintWriter(listing);
        ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(out, out, "-v", "-p", "-cp", jarOf(artifact).toString(), className);

        assertThat(listing.toString().lines().map(String::strip))
                .contains("LineNumberTable:", "LocalVariableTable:", "MethodParameters:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox-api", "outbox-jpa", "outbox-ejb-relay", "outbox-hibernate"})
    void aJarStatesItsVersion(String artifact) throws IOException {
        try (JarFile jar = new JarFile(jarOf(artifact).toFile())) {
            assertThat(jar.getManifest().getMainAttributes().getValue("Implementation-Version"))
                    .isEqualTo(VERSION);

            JarEntry descriptor = jar.getJarEntry("META-INF/maven/org.eeoutbox/" + artifact + "/pom.properties");
            assertThat(descriptor).isNotNull();
            Properties coordinates = new Properties();
            coordinates.load(jar.getInputStream(descriptor));
            assertThat(coordinates).containsEntry("version", VERSION);
        }
    }

    private static Path jarOf(String artifact) {
        return GettingStarted.LOCAL_WAR.resolveSibling("shop/WEB-INF/lib/" + artifact + "-" + VERSION + ".jar");
    }
}
