package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A copy of the jar, alone in a directory. */
class RunnableJarIT {

    @TempDir
    Path directory;

    @BeforeEach
    void copy() throws IOException {
        Files.copy(Path.of("target", "outboxctl.jar"), directory.resolve("outboxctl.jar"));
    }

    @Test
    void createsAndReadsAnOutbox() {
        Answer migrated = run("schema", "migrate", "--url", "jdbc:h2:./shop");
        assertThat(migrated.out()).as(migrated.err()).contains("Applied version 1");
        assertThat(run("find", "--url", "jdbc:h2:./shop", "--output", "json")
                        .json()
                        .getJsonArray("events"))
                .isEmpty();
    }

    @Test
    void namesTheDriverThatItLacks() {
        Answer answer = run("find", "--url", "mysql://127.0.0.1/shop");
        assertThat(answer.exitCode()).isEqualTo(2);
        assertThat(answer.err()).contains("--driver", "com.mysql:mysql-connector-j");
    }

    @Test
    void theDriverDoesNotLogAMalformedUrl() {
        assertThat(run("find", "--url", "jdbc:postgresql://127.0.0.1?password=s3cret")
                        .err())
                .contains("invalid database URL")
                .doesNotContain("s3cret");
    }

    @Test
    void hasLicencesAndNoCopyleftDriver() throws IOException {
        try (JarFile jar = new JarFile(directory.resolve("outboxctl.jar").toFile())) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .contains(
                            "LICENSE",
                            "THIRD-PARTY.txt",
                            "META-INF/LICENSE",
                            "META-INF/LICENSE.txt",
                            "org/postgresql/Driver.class")
                    .noneMatch(name -> name.startsWith("com/mysql") || name.startsWith("org/mariadb"));
        }
    }

    private Answer run(String... arguments) {
        ProcessBuilder process = OutboxctlIT.process("", arguments).directory(directory.toFile());
        process.command().set(process.command().indexOf("-jar") + 1, "outboxctl.jar");
        process.environment().remove("OUTBOX_DRIVER");
        return OutboxctlIT.answer(process, "");
    }
}
