package org.eeoutbox.lab.brokers;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.eeoutbox.lab.War;

/** The values of {@code --broker}: a broker together with a connector. */
public enum BrokerKind {
    KAFKA("Kafka", ""),
    JMS(
            "Artemis",
            "outbox-jms|outbox-connector-support|artemis-(jakarta-client|core-client|commons|selector)|netty-.*"
                    + "|commons-(beanutils|collections|logging)"),
    RABBITMQ("RabbitMQ", "outbox-rabbitmq|outbox-connector-support|amqp-client");

    private final String product;

    /** A pattern for the artifact ids of the connector and its client. */
    private final String libraries;

    BrokerKind(String product, String libraries) {
        this.product = product;
        this.libraries = libraries;
    }

    /** The broker's name. */
    public String product() {
        return product;
    }

    /** Starts a broker and waits until it is ready. */
    public Broker start(BrokerOptions options) {
        return switch (this) {
            case KAFKA -> new Kafka(options);
            case JMS -> new Artemis(options);
            case RABBITMQ -> new RabbitMq(options);
        };
    }

    /**
     * Adds the connector's jars from the class path to a copy of the WAR, as a dependency in its POM would. They replace
     * the WAR's own versions, since Netty's jars work together only in one version.
     */
    public Path withConnector(Path war, Path directory) {
        if (libraries.isEmpty()) {
            return war;
        }
        List<Path> jars = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .filter(jar -> artifactId(jar).matches(libraries))
                .toList();
        try {
            War copy = War.copy(war, directory.resolve("wars-with-connector"));
            removeLibraries(copy, jars.stream().map(BrokerKind::artifactId).toList());
            for (Path jar : jars) {
                copy.withLibrary(jar);
            }
            return copy.path();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot add the connector for " + product + " to " + war, e);
        }
    }

    private static void removeLibraries(War war, List<String> artifactIds) throws IOException {
        try (FileSystem content = FileSystems.newFileSystem(war.path());
                Stream<Path> jars = Files.list(content.getPath("WEB-INF/lib"))) {
            for (Path jar : jars.toList()) {
                if (artifactIds.contains(artifactId(jar))) {
                    Files.delete(jar);
                }
            }
        }
    }

    private static String artifactId(Path jar) {
        return String.valueOf(jar.getFileName()).replaceFirst("-[0-9].*", "");
    }
}
