package org.eeoutbox.tests.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.eeoutbox.lab.KafkaTopic;
import org.eeoutbox.tests.Server;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** The application and each of the relay's threads want the only connection of one pool. */
@ArquillianTest
class SmallPoolIT {

    @Inject
    Shop shop;

    @Resource(lookup = "java:comp/env/jdbc/outbox-single")
    DataSource pool;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource anotherPool;

    @Deployment
    static WebArchive war() {
        return Shops.war("small-pool", Server.current().singleConnection()).build();
    }

    @Test
    void allOfThemGetItInTurn() throws SQLException {
        Shops.createTable(anotherPool);
        List<String> orders =
                Stream.generate(() -> UUID.randomUUID().toString()).limit(100).toList();
        try (KafkaTopic topic = new KafkaTopic("small-pool")) {
            for (String order : orders) {
                place(order);
            }
            for (String order : orders) {
                topic.await(record -> record.key().equals(order));
            }
        }
    }

    /** As when the database is started anew. */
    @Test
    void aLostConnectionIsReplaced() throws SQLException {
        Shops.createTable(anotherPool);
        try (KafkaTopic topic = new KafkaTopic("small-pool")) {
            for (int i = 0; i < 3; i++) {
                // Open Liberty would leave it to this thread until the request ends.
                long process = CompletableFuture.supplyAsync(() -> Shops.number(pool, "SELECT pg_backend_pid()"))
                        .join();
                assertThat(Shops.number(anotherPool, "SELECT count(pg_terminate_backend(" + process + "))"))
                        .isOne();
                String order = UUID.randomUUID().toString();
                place(order);
                topic.await(record -> record.key().equals(order));
            }
        }
    }

    /** The relay may have the connection for as long as the broker is slow, which is longer than the pool waits. */
    private void place(String order) {
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().until(() -> {
            shop.place(order);
            return true;
        });
    }
}
