package org.eeoutbox.lab;

import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/** Runs Artemis in the child JVM; reflectively, so that only modules that start it have to download it. */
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
        Class<?> embedded = type("core.server.embedded.EmbeddedActiveMQ");
        Object broker = embedded.getConstructor().newInstance();
        Object logins = type("spi.core.security.ActiveMQJAASSecurityManager")
                .getConstructor(String.class)
                .newInstance("activemq");
        embedded.getMethod("setSecurityManager", type("spi.core.security.ActiveMQSecurityManager"))
                .invoke(broker, logins);
        embedded.getMethod("setConfigResourcePath", String.class)
                .invoke(broker, directory.resolve("broker.xml").toUri().toString());
        embedded.getMethod("start").invoke(broker);
        Object server = embedded.getMethod("getActiveMQServer").invoke(broker);
        while (true) {
            try (DirectoryStream<Path> requests = Files.newDirectoryStream(directory.resolve(REQUESTS))) {
                for (Path request : requests) {
                    createQueue(server, String.valueOf(request.getFileName()));
                    Files.delete(request);
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static void createQueue(Object server, String name) throws ReflectiveOperationException {
        Class<?> configuration = type("api.core.QueueConfiguration");
        Object queue = configuration.getMethod("of", String.class).invoke(null, name);
        var set = configuration.getMethod("set", String.class, String.class);
        set.invoke(queue, "routing-type", "ANYCAST");
        set.invoke(queue, "auto-create-address", "true");
        server.getClass().getMethod("createQueue", configuration, boolean.class).invoke(server, queue, true);
    }

    private static Class<?> type(String name) throws ClassNotFoundException {
        return Class.forName("org.apache.activemq.artemis." + name);
    }
}
