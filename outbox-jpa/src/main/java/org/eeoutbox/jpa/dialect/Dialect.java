package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.ServiceLoader;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.DatabaseError;
import org.eeoutbox.jpa.schema.SchemaDialect;

/**
 * Everything that is specific to one database. Implementations are stateless, have a package of their own under {@code
 * org.eeoutbox.jpa.db}, and are registered for {@link ServiceLoader}.
 */
public interface Dialect extends SchemaDialect, CaptureDialect, RelayDialect, InboxDialect, RetentionDialect {

    /** A release of a database, by its JDBC product name. */
    record Release(String product, int major, int minor) {
        @Override
        public String toString() {
            return product + " " + major + (minor == 0 ? "" : "." + minor);
        }
    }

    /** The oldest supported release. */
    Release minimum();

    @Override
    default String name() {
        return minimum().product().toLowerCase(Locale.ROOT);
    }

    /** Classifies an error if it is one of this database's that JDBC and the standard SQLStates do not cover; see {@link DatabaseErrors}. */
    default Optional<DatabaseError> classify(SQLException error) {
        return Optional.empty();
    }

    /** All registered dialects. Uses this jar's class loader, since a thread's may belong to another module. */
    static List<Dialect> all() {
        return ServiceLoader.load(Dialect.class, Dialect.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    /** Finds the dialect of a database, or throws {@link OutboxConfigurationException}. */
    static Dialect of(Connection connection) throws SQLException {
        DatabaseMetaData data = connection.getMetaData();
        for (Dialect dialect : all()) {
            if (dialect.name().equalsIgnoreCase(data.getDatabaseProductName())) {
                dialect.requireSupported(data);
                return dialect;
            }
        }
        throw new OutboxConfigurationException("The outbox does not support " + data.getDatabaseProductName()
                + ". Use one of " + all().stream().map(Dialect::minimum).toList()
                + " or later, and name its data source in <jta-data-source> in persistence.xml."
                + " MariaDB needs MariaDB's own driver.");
    }

    /** Throws {@link OutboxConfigurationException} for a server that this dialect cannot work with. */
    default void requireSupported(DatabaseMetaData data) throws SQLException {
        Release needed = minimum();
        int major = data.getDatabaseMajorVersion();
        if (major < needed.major() || (major == needed.major() && data.getDatabaseMinorVersion() < needed.minor())) {
            throw new OutboxConfigurationException(
                    "The outbox needs " + needed + " or later; the data source connects to "
                            + data.getDatabaseProductName() + " " + data.getDatabaseProductVersion() + ".");
        }
    }
}
