package org.eeoutbox.tests.liberty.watch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** This server has neither MicroProfile Metrics nor Health, and the outbox works all the same. */
@ArquillianTest
class UnwatchedIT {

    @Inject
    Outbox outbox;

    @Inject
    UserTransaction transaction;

    @Resource(lookup = "java:comp/env/jdbc/outbox-test")
    DataSource dataSource;

    @Deployment
    static WebArchive war() {
        return UnwatchedWar.build();
    }

    @Test
    void nobodyWatches() {
        for (String api : List.of(
                "org.eclipse.microprofile.metrics.MetricRegistry",
                "org.eclipse.microprofile.health.HealthCheck",
                "io.micrometer.core.instrument.MeterRegistry",
                "io.opentelemetry.api.OpenTelemetry")) {
            assertThatThrownBy(() -> Class.forName(api)).isInstanceOf(ClassNotFoundException.class);
        }
    }

    @Test
    void anEventIsPublished() throws Exception {
        String id = UUID.randomUUID().toString();
        transaction.begin();
        outbox.append(OutboxMessage.about("thing", id)
                .type("thing.seen")
                .channel("unwatched")
                .json("{}")
                .build());
        transaction.commit();
        await().atMost(Duration.ofSeconds(60)).until(() -> isPublished(id));
    }

    private boolean isPublished(String aggregate) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement query =
                        connection.prepareStatement("SELECT 1 FROM outbox_published WHERE aggregateid = ?")) {
            query.setString(1, aggregate);
            try (ResultSet found = query.executeQuery()) {
                return found.next();
            }
        }
    }
}
