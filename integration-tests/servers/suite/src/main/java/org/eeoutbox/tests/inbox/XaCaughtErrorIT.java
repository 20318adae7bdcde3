package org.eeoutbox.tests.inbox;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.Statement;
import javax.sql.DataSource;
import org.eeoutbox.Inbox;
import org.eeoutbox.Outbox;
import org.eeoutbox.internal.consumer.InboxCounts;
import org.eeoutbox.tests.Lab;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.condition.EnabledIf;

/** Caught SQL errors on an XA data source; {@link InboxIT} has them on one without XA. MySQL's XA forbids DDL. */
@ArquillianTest
@EnabledIf(CaughtErrorContract.POSTGRESQL)
class XaCaughtErrorIT implements CaughtErrorContract {

    @Inject
    Inbox inbox;

    @Inject
    Outbox outbox;

    @Inject
    InboxCounts counts;

    @Inject
    UserTransaction transaction;

    @Inject
    Catchers catchers;

    @Inject
    Catchers.Work work;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Deployment
    static WebArchive war() throws Exception {
        try (Connection connection = Lab.database().getConnection();
                Statement statement = connection.createStatement()) {
            CaughtErrorContract.createTables(statement);
        }
        return Wars.catchersOnXa();
    }

    @Override
    public Inbox inbox() {
        return inbox;
    }

    @Override
    public Outbox outbox() {
        return outbox;
    }

    @Override
    public InboxCounts counts() {
        return counts;
    }

    @Override
    public UserTransaction transaction() {
        return transaction;
    }

    @Override
    public Catchers catchers() {
        return catchers;
    }

    @Override
    public Catchers.Work work() {
        return work;
    }

    @Override
    public DataSource dataSource() {
        return dataSource;
    }
}
