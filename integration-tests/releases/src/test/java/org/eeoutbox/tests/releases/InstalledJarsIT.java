package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.ShopClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Maven can install a hard link, through which a later build in the same clone would overwrite the installed file. */
class InstalledJarsIT {

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void anApplicationRunsOnJarsThatWereInstalledBeforeAnotherBuild() throws Exception {
        Path clone = directory.resolve("clone");
        Command.run(
                directory,
                List.of("git", "clone", GettingStarted.CHECKOUT.toUri().toString(), "clone"));
        Maven maven = Maven.withoutOutbox(directory.resolve("repository"));
        maven.run(clone, "install", "-Dlibraries");
        Map<Path, Integer> installed = hashesOfOurFiles(maven);

        maven.run(clone, "verify", "-Dlibraries");

        assertThat(hashesOfOurFiles(maven)).hasSizeGreaterThan(20).isEqualTo(installed);
        Path shop =
                TutorialProject.create(directory, pom -> pom.replace("outbox-starter-local", "outbox-starter-payara"));
        maven.run(shop, "package");
        assertThat(shop.resolve("target/shop/WEB-INF/lib")).isDirectoryContaining("glob:**/outbox-smallrye-*.jar");
        ShopClient.assertDeliversOnPayara(shop.resolve("target/shop.war"), shop.resolve("payara"));
    }

    private static Map<Path, Integer> hashesOfOurFiles(Maven maven) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(maven.repository().resolve("org/eeoutbox"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}
