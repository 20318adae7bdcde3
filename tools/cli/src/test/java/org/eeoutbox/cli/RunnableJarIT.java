package org.eeoutbox.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.eeoutbox.cli.OutboxctlIT.Answer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy of the jar, alone in a directory. */
@Tag("smoke")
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
    void anActionPrintsNoLogMessage() {
        run("schema", "migrate", "--url", "jdbc:h2:./shop");

        Answer answer = run("pause", "orders", "--reason", "a test", "--url", "jdbc:h2:./shop");

        assertThat(answer.out() + answer.err())
                .contains("Unknown channel 'orders'")
                .doesNotContain("OUTBOX-");
    }

    @Test
    void printsTheVersionOfItsManifest() throws IOException {
        Answer answer = run("--version");
        try (JarFile jar = new JarFile(directory.resolve("outboxctl.jar").toFile())) {
            assertThat(answer.out().strip())
                    .isEqualTo(
                            "outboxctl " + jar.getManifest().getMainAttributes().getValue("Implementation-Version"));
        }
        assertThat(answer.exitCode()).isZero();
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
                            "META-INF/NOTICE.txt",
                            "org/postgresql/Driver.class")
                    .noneMatch(name -> name.startsWith("com/mysql") || name.startsWith("org/mariadb"));
            // Commons IO has a file of the same name.
            assertThat(jar.getInputStream(jar.getEntry("META-INF/LICENSE.txt")))
                    .asString(StandardCharsets.UTF_8)
                    .contains("MIT License");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "300, --payload-file large, larger than 256 MiB",
        "300, --payload-file -, 256 MiB",
        "100, --payload-file large, -Xmx",
        "300, --no-headers --password-file large, larger than 1 MiB"
    })
    void inputThatDoesNotFitTheHeapIsRefused(int mib, String options, String message) throws IOException {
        File large = directory.resolve("large").toFile();
        try (RandomAccessFile sparse = new RandomAccessFile(large, "rw")) {
            sparse.setLength((long) mib << 20);
        }
        String repair = "repair " + new UUID(0, 1) + " --url jdbc:h2:./shop --reason r --yes " + options;
        ProcessBuilder process = withSmallHeap(repair.split(" ", -1)).redirectInput(large);
        InProcess.run(process.environment(), "schema", "migrate", "--url", "jdbc:h2:" + directory.resolve("shop"));

        Answer answer = OutboxctlIT.answer(process, "");

        assertThat(answer.err()).contains(message).doesNotContain("\tat ");
        assertThat(answer.exitCode()).isEqualTo(2);
    }

    @Test
    void anArgumentFileThatDoesNotFitTheHeapGivesNoStackTrace() throws IOException {
        Files.writeString(directory.resolve("large"), "a".repeat(20 << 20));
        Answer answer = OutboxctlIT.answer(withSmallHeap("repair", "@large"), "");
        assertThat(answer.err()).contains("too large", "-Xmx").doesNotContain("\tat ");
        assertThat(answer.exitCode()).isEqualTo(70);
    }

    private ProcessBuilder withSmallHeap(String... arguments) {
        ProcessBuilder process = process(arguments);
        process.command().add(1, "-Xmx32m");
        return process;
    }

    private Answer run(String... arguments) {
        return OutboxctlIT.answer(process(arguments), "");
    }

    private ProcessBuilder process(String... arguments) {
        ProcessBuilder process = OutboxctlIT.process("", arguments).directory(directory.toFile());
        process.command().set(process.command().indexOf("-jar") + 1, "outboxctl.jar");
        process.environment().remove("OUTBOX_DRIVER");
        return process;
    }
}
