package org.eeoutbox.jms;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.lab.Classpath;
import org.junit.jupiter.api.Test;

/** This class path has both Vert.x and Artemis, which ask for different versions of Netty. */
class NettyVersionsTest {

    /** Otherwise the tests would run on a mix, or on another Netty than the one that the Payara starter brings. */
    @Test
    void everyNettyJarHasTheVersionThatVertxAsksFor() throws IOException {
        String expected = Files.readString(vertxDependencies()).split("</?netty.version>", -1)[1];

        assertThat(Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                        .map(entry -> new File(entry).getName())
                        // tcnative is a project of its own, with other version numbers.
                        .filter(jar -> jar.startsWith("netty-") && !jar.startsWith("netty-tcnative-")))
                .anyMatch(jar -> jar.startsWith("netty-transport-native-epoll-"))
                .allMatch(jar -> jar.contains("-" + expected), "has the version " + expected);
    }

    /** An application's build then takes all of Netty from one side, since both offer the same jars at the same depth. */
    @Test
    void outboxSmallryeOffersEveryNettyJarThatArtemisDeclares() throws IOException {
        List<String> offered = new ArrayList<>(nettyJars(pomOf("io.vertx.core.Vertx")));
        offered.addAll(nettyJars(Path.of("../netty-alignment/pom.xml")));

        assertThat(nettyJars(pomOf("org.apache.activemq.artemis.api.core.client.ActiveMQClient")))
                .contains("netty-transport-native-epoll")
                .isSubsetOf(offered);
        assertThat(Path.of("../smallrye/pom.xml")).content().contains("outbox-netty-alignment");
    }

    private static Path pomOf(String className) {
        return Path.of(Classpath.jar(className).toString().replaceFirst("[.]jar$", ".pom"));
    }

    /** Those that reach an application. */
    private static List<String> nettyJars(Path pom) throws IOException {
        return Pattern.compile("(?s)<dependency>.*?<artifactId>(.*?)</artifactId>(.*?)</dependency>")
                .matcher(Files.readString(pom))
                .results()
                .filter(found -> !found.group(2).matches("(?s).*<(scope>test|optional>true).*"))
                .map(found -> found.group(1))
                .filter(artifact -> artifact.startsWith("netty-"))
                .toList();
    }

    /** The POM from which Vert.x takes its versions, in the local repository. */
    private static Path vertxDependencies() {
        Path jar = Classpath.jar("io.vertx.core.Vertx");
        String version = jar.getName(jar.getNameCount() - 2).toString();
        return jar.resolveSibling("../../vertx-dependencies/%1$s/vertx-dependencies-%1$s.pom".formatted(version));
    }
}
