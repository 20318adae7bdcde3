package org.eeoutbox.cli;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.jar.JarFile;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eeoutbox.OutboxOperationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the JDBC driver for a URL, on the class path or in the user's jar. */
@NullMarked
final class Drivers {

    private static final Map<String, String> NOT_BUNDLED =
            Map.of("mysql", "com.mysql:mysql-connector-j", "mariadb", "org.mariadb.jdbc:mariadb-java-client");

    /** Fields, because a logger loses its level when it is garbage collected. */
    private static final Logger POSTGRESQL_LOG = Logger.getLogger("org.postgresql");

    private static final Logger ACTION_LOG = Logger.getLogger("org.eeoutbox.operations");

    private Drivers() {}

    /** pgJDBC logs a malformed URL with its password, MariaDB's driver repeats every error, and the operations repeat every result. */
    static void disableLogging() {
        POSTGRESQL_LOG.setLevel(Level.OFF);
        ACTION_LOG.setLevel(Level.OFF);
        System.setProperty("mariadb.logging.disable", "true");
    }

    static Driver find(DatabaseUrl url, @Nullable Path jar) {
        return Optional.ofNullable(jar)
                .flatMap(file -> search(url, loader(file)))
                .or(() -> search(url, Drivers.class.getClassLoader()))
                .orElseThrow(() -> missing(url, jar));
    }

    private static Optional<Driver> search(DatabaseUrl url, ClassLoader loader) {
        try {
            for (Driver driver : ServiceLoader.load(Driver.class, loader)) {
                if (driver.acceptsURL(url.jdbc())) {
                    return Optional.of(driver);
                }
            }
            return Optional.empty();
        } catch (SQLException e) {
            throw DatabaseUrl.invalid();
        } catch (ServiceConfigurationError | LinkageError e) {
            throw new OutboxOperationException("cannot load the JDBC driver; check --driver: " + e.getMessage(), e);
        }
    }

    /** Isolated from the bundled drivers, so that the jar can replace one. Stays open until the process exits. */
    private static ClassLoader loader(Path jar) {
        try {
            new JarFile(jar.toFile()).close();
            return new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
        } catch (IOException e) {
            throw new OutboxOperationException(jar + " is not a readable jar; check --driver or OUTBOX_DRIVER", e);
        }
    }

    private static OutboxOperationException missing(DatabaseUrl url, @Nullable Path jar) {
        String artifact = NOT_BUNDLED.get(url.database());
        if (artifact == null) {
            return DatabaseUrl.invalid();
        }
        return new OutboxOperationException((jar == null ? "for licence reasons, outboxctl" : jar.toString())
                + " has no " + url.database() + " driver. Set --driver or OUTBOX_DRIVER to the jar of " + artifact);
    }
}
