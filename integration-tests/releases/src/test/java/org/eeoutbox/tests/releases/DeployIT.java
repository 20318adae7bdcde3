package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.tests.quickstart.GettingStarted;
import org.eeoutbox.tests.quickstart.ShopClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code bin/deploy}, as the README tells a team to use it. */
class DeployIT {

    private static final String VERSION = "1.0.0-acme.1";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void anApplicationBuildsAgainstTheDeployedVersionWithoutSnapshots() throws Exception {
        Path clone = directory.resolve("clone");
        Path deployed = directory.resolve("deployed");
        Command.run(
                directory,
                List.of("git", "clone", GettingStarted.CHECKOUT.toUri().toString(), "clone"));
        Maven publisher = Maven.withoutOutbox(directory.resolve("publisher"));

        Command.run(
                directory,
                List.of(
                        clone.resolve("bin/deploy").toString(),
                        VERSION,
                        "releases::" + deployed.toUri(),
                        "-Dmaven.repo.local=" + publisher.repository()));

        assertThat(Command.run(directory, List.of("git", "-C", "clone", "status", "--porcelain", "--ignored")))
                .isEmpty();
        String commit = Command.run(directory, List.of("git", "-C", "clone", "rev-parse", "--short=8", "HEAD"));
        Path cli = deployed.resolve("org/eeoutbox/outbox-cli/" + VERSION + "/outbox-cli-" + VERSION + "-all.jar");
        assertThat(Command.run(directory, List.of("java", "-jar", cli.toString(), "--version")))
                .contains(VERSION, commit.strip());

        Path shop = shopUsing(deployed);
        Maven.withoutOutbox(directory.resolve("application")).run(shop, "package");

        assertThat(shop.resolve("target/shop/WEB-INF/lib"))
                .isDirectoryContaining("glob:**/outbox-jpa-" + VERSION + ".jar")
                .isDirectoryNotContaining("glob:**SNAPSHOT*");
        ShopClient.assertDeliversOnPayara(shop.resolve("target/shop.war"), shop.resolve("payara"));
    }

    /** The tutorial's project, whose only source of the outbox is a repository that serves no snapshots. */
    private Path shopUsing(Path repository) throws IOException {
        String releases = """
                <repositories><repository>
                  <id>releases</id><url>%s</url><snapshots><enabled>false</enabled></snapshots>
                </repository></repositories>
                """.formatted(repository.toUri());
        return TutorialProject.create(
                directory,
                pom -> pom.replace(System.getProperty("outbox.tests.version"), VERSION)
                        .replace("<build>", releases + "<build>"));
    }

    @ParameterizedTest
    @CsvSource({
        "1.0#x, releases::file:/repository, a version has letters",
        "1.0, https://maven.example.org, such as releases::https://maven.example.org"
    })
    void aMistakeIsRefusedWithItsFix(String version, String repository, String error) {
        String script =
                GettingStarted.CHECKOUT.resolve("bin/deploy").toAbsolutePath().toString();

        assertThatThrownBy(() -> Command.run(directory, List.of(script, version, repository)))
                .hasMessageContaining(error);
    }
}
