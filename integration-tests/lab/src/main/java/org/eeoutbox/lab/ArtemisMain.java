package org.eeoutbox.lab;

import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;
import org.apache.activemq.artemis.spi.core.security.ActiveMQJAASSecurityManager;
import org.jspecify.annotations.NullMarked;

/** Runs Artemis in the child JVM. */
@NullMarked
public final class ArtemisMain {

    /** Each file in this directory names a queue, and is deleted once the queue exists. */
    static final String REQUESTS = "new-queues";

    private static final long POLL_MILLIS = 50;

    /** Logs every message unless disabled. The field keeps the logger and its level from being garbage-collected. */
    private static final Logger AUDIT = Logger.getLogger("org.apache.activemq.audit");

    private ArtemisMain() {}

    /**
     * Runs a broker until the JVM ends.
     *
     * @param args the broker's directory
     * @throws Exception if it does not start
     */
    public static void main(String[] args) throws Exception {
        AUDIT.setLevel(Level.OFF);
        Path directory = Path.of(args[0]);
        EmbeddedActiveMQ broker = new EmbeddedActiveMQ()
                .setSecurityManager(new ActiveMQJAASSecurityManager("activemq"))
                .setConfigResourcePath(directory.resolve("broker.xml").toUri().toString())
                .start();
        while (true) {
            try (DirectoryStream<Path> requests = Files.newDirectoryStream(directory.resolve(REQUESTS))) {
                for (Path request : requests) {
                    QueueConfiguration queue = QueueConfiguration.of(String.valueOf(request.getFileName()))
                            .setRoutingType(RoutingType.ANYCAST)
                            .setAutoCreateAddress(true);
                    broker.getActiveMQServer().createQueue(queue, true);
                    Files.delete(request);
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }
}
