package org.eeoutbox.tests.enterprise;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eeoutbox.lab.ServerProcess;

/** A running server with the data source jdbc/shop, the queue jms/orders and an operator. Not thread-safe. */
abstract class EarServer implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final String USER = "olga";
    static final String PASSWORD = "only-for-tests";

    final Path directory;
    final ServerProcess process;

    EarServer(Path directory, ServerProcess process) {
        this.directory = directory;
        this.process = process;
    }

    /** Returns whether the application has started. Either way it must be undeployed. */
    abstract boolean deploy(String name, Archive ear) throws IOException;

    abstract void undeploy(String name) throws IOException;

    Optional<URI> health() throws IOException {
        return Optional.of(process.uri().resolve("health"));
    }

    Optional<URI> metrics() throws IOException {
        return Optional.of(process.uri().resolve("metrics"));
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(process.log()), StandardCharsets.ISO_8859_1);
    }

    /** Waits for a message after a position in the log, and returns it. */
    String awaitLog(int from, String pattern) {
        return await(pattern)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(
                        () -> Pattern.compile(pattern)
                                .matcher(log().substring(from))
                                .results()
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow()
                .group();
    }

    /** A scanner must not see half of the file. */
    Path drop(Archive ear, Path target) throws IOException {
        Files.createDirectories(target.getParent());
        return Files.move(Files.write(directory.resolve("next"), ear.bytes()), target, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() {
        process.close();
    }
}
