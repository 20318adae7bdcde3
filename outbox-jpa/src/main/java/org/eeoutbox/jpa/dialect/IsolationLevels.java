package org.eeoutbox.jpa.dialect;

import java.sql.Connection;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.NullMarked;

/** The messages about a pool's isolation level. */
@NullMarked
public final class IsolationLevels {
    private static final String WILDFLY = " WildFly sets READ UNCOMMITTED for TRANSACTION_READ_COMMITTED in web.xml,"
            + " so remove the <isolation-level> element there.";

    /** For a database on which the relay sets its own level, while the application's transactions keep the pool's. */
    public static final String DIRTY_READS =
            "The application's connections run at READ UNCOMMITTED, so its transactions"
                    + " and consumers can read changes that are later rolled back. Set the pool's isolation level to READ COMMITTED."
                    + WILDFLY;

    private IsolationLevels() {}

    /** Refuses a pool for the relay. The level is one of {@link Connection}'s constants. */
    public static OutboxConfigurationException refusal(int level) {
        return new OutboxConfigurationException("The relay's connections run at " + name(level)
                + ", but need READ COMMITTED. Change the pool's isolation level, or give the relay its own pool"
                + " (outbox.relay.datasource)." + (level == Connection.TRANSACTION_READ_UNCOMMITTED ? WILDFLY : ""));
    }

    private static String name(int level) {
        return switch (level) {
            case Connection.TRANSACTION_READ_UNCOMMITTED -> "READ UNCOMMITTED";
            case Connection.TRANSACTION_REPEATABLE_READ -> "REPEATABLE READ";
            case Connection.TRANSACTION_SERIALIZABLE -> "SERIALIZABLE";
            default -> "the driver's isolation level " + level;
        };
    }
}
