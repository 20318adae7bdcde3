package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.lab.OutboxScripts;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** An application that makes its own tables, and the outbox's, when it starts. */
@ArquillianTest
class MigrationIT {

    @Inject
    Shop shop;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Deployment
    static WebArchive war() {
        return Shops.war(Migration.SCHEMA)
                .classes(Migration.class, OutboxScripts.class)
                .config("outbox.schema", "await")
                .config("outbox.table.schema", Migration.SCHEMA)
                .build()
                .deleteClass(Opening.class);
    }

    @Test
    void eventsArrive() throws SQLException {
        Shops.createTable(dataSource);
        String id = UUID.randomUUID().toString();
        try (KafkaTopic topic = new KafkaTopic(Migration.SCHEMA)) {
            shop.place(id);
            assertThat(topic.await(record -> id.equals(record.key())).value()).isNotEmpty();
        }
    }
}
