package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.eeoutbox.lab.Checkout;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Maven;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The lz4 and zstd that users' builds get with the POMs of the last commit. Needs {@code gradle} on the PATH. */
class CodecVersionsIT {
    private static final String VERSION = System.getProperty("outbox.tests.version");

    private static Maven maven;
    private static String lz4;
    private static String zstd;

    @TempDir
    Path project;

    /** The jars stay empty, since only the dependencies matter. */
    @BeforeAll
    static void installThePoms(@TempDir Path directory) throws IOException {
        Command.run(directory, List.of("git", "clone", Checkout.root().toString(), "clone"));
        Path clone = directory.resolve("clone");
        maven = Maven.withoutOutbox(directory.resolve("repository"));
        maven.run(
                clone,
                "install",
                "-Dlibraries",
                "-Dmaven.main.skip",
                "-pl",
                "starters/standard,starters/payara",
                "-am");
        String pom = Files.readString(clone.resolve("pom.xml"));
        lz4 = patchedJar(pom, "lz4.version", "lz4-java");
        zstd = patchedJar(pom, "zstd.version", "zstd-jni");
    }

    private static String patchedJar(String pom, String property, String artifact) {
        return Pattern.compile("<" + property + ">([^<]+)")
                .matcher(pom)
                .results()
                .map(version -> artifact + "-" + version.group(1) + ".jar")
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox-starter", "outbox-starter-payara", "outbox-kafka"})
    void mavenGetsThePatchedVersion(String module) throws IOException {
        assertThat(codecsOfMaven(module, "")).containsExactlyInAnyOrder(lz4, zstd);
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox-kafka", "outbox-smallrye"})
    void mavenKeepsThePatchedVersionBesideADeclaredClient(String module) throws IOException {
        String client = "<dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId>"
                + "<version>4.4.0</version></dependency>";

        assertThat(codecsOfMaven(module, client)).containsExactlyInAnyOrder(lz4, zstd);
    }

    private List<String> codecsOfMaven(String module, String dependency) throws IOException {
        Files.writeString(project.resolve("pom.xml"), """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId><artifactId>shop</artifactId><version>1.0</version>
                  <dependencies>
                    <dependency><groupId>org.eeoutbox</groupId><artifactId>%s</artifactId><version>%s</version></dependency>
                    %s
                  </dependencies>
                </project>
                """.formatted(module, VERSION, dependency));

        maven.run(project, "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies");

        return Stream.of(project.resolve("target/dependency").toFile().list())
                .filter(jar -> jar.startsWith("lz4") || jar.startsWith("zstd"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox-starter", "outbox-starter-payara"})
    void gradleGetsThePatchedVersionUnlessItPinsAnOlderClient(String module) throws IOException {
        assertThat(codecsOfGradlesWar(module, "")).containsExactlyInAnyOrder(lz4, zstd);
        assertThat(codecsOfGradlesWar(module, "implementation 'org.apache.kafka:kafka-clients:3.9.1!!'"))
                .containsExactlyInAnyOrder("lz4-java-1.8.0.jar", zstd);
    }

    private List<String> codecsOfGradlesWar(String module, String dependency) throws IOException {
        Files.writeString(project.resolve("settings.gradle"), "rootProject.name = 'shop'");
        Files.writeString(project.resolve("build.gradle"), """
                plugins { id 'war' }
                repositories {
                    mavenLocal { content { includeGroup 'org.eeoutbox' } }
                    mavenCentral()
                }
                dependencies {
                    implementation 'org.eeoutbox:%s:%s'
                    %s
                }
                """.formatted(module, VERSION, dependency));
        Command.run(project, List.of("gradle", "--no-daemon", "-Dmaven.repo.local=" + maven.repository(), "war"));
        try (ZipFile war = new ZipFile(project.resolve("build/libs/shop.war").toFile())) {
            return war.stream()
                    .map(entry -> entry.getName().replace("WEB-INF/lib/", ""))
                    .filter(jar -> jar.startsWith("lz4") || jar.startsWith("zstd"))
                    .toList();
        }
    }
}
