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
            "outbox-jms|artemis-(jakarta-client|core-client|commons|selector)|netty-.*"
                    + "|commons-(beanutils|collections|logging)"),
    RABBITMQ("RabbitMQ", "outbox-rabbitmq|amqp-client");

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

    /** Adds the connector's jars from the class path to a copy of the WAR, as a dependency in its POM would. */
    public Path withConnector(Path war, Path directory) {
        if (libraries.isEmpty()) {
            return war;
        }
        try (FileSystem original = FileSystems.newFileSystem(war);
                Stream<Path> jars = Files.list(original.getPath("WEB-INF/lib"))) {
            List<String> present = jars.map(BrokerKind::artifactId).toList();
            War copy = War.copy(war, directory.resolve("wars-with-connector"));
            for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
                Path jar = Path.of(entry);
                if (artifactId(jar).matches(libraries) && !present.contains(artifactId(jar))) {
                    copy.withLibrary(jar);
                }
            }
            return copy.path();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot add the connector for " + product + " to " + war, e);
        }
    }

    private static String artifactId(Path jar) {
        return String.valueOf(jar.getFileName()).replaceFirst("-[0-9].*", "");
    }
}
