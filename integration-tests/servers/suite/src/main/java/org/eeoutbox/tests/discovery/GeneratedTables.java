package org.eeoutbox.tests.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.eeoutbox.jpa.EventRow;
import org.eeoutbox.spi.OutboxStore;
import org.eeoutbox.tests.Entities;
import org.eeoutbox.tests.TestWar;
import org.eeoutbox.tests.discovery.Events.OfRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A tutorial's persistence unit on the server's default data source, with beans that fire while the application starts. */
abstract class GeneratedTables {

    @Inject
    Entities entities;

    @Inject
    UserTransaction transaction;

    @Inject
    Event<OfRecord> events;

    @Inject
    OutboxStore store;

    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource dataSource;

    static TestWar application(Map<String, String> settings) {
        String properties = settings.entrySet().stream()
                .map(setting -> "<property name='" + setting.getKey() + "' value='" + setting.getValue() + "'/>")
                .collect(Collectors.joining());
        return new TestWar()
                .capture()
                .classes(GeneratedTables.class, TestWar.class, Entities.class, Events.class, Starter.class)
                .persistence("<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>"
                        + "<persistence-unit name='tutorial'><mapping-file>META-INF/outbox-orm.xml</mapping-file>"
                        + "<properties>" + properties + "</properties></persistence-unit></persistence>");
    }

    /** Where the server outlives the deployment, the next test then starts without the table too. */
    @AfterEach
    void dropEvents() throws SQLException {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("DROP TABLE outbox_event");
        }
    }

    @Test
    void eventsAreStoredWhereJpqlAndTheRelayFindThem() throws Exception {
        transaction.begin();
        events.fire(new OfRecord("request"));
        transaction.commit();

        assertThat(entities.manager()
                        .createQuery("SELECT e FROM OutboxEventRow e", EventRow.class)
                        .getResultList())
                .extracting(EventRow::getAggregateId)
                .contains("singleton", "initialized", "startup", "request");
        assertThat(entities.manager()
                        .createNativeQuery("SELECT position FROM outbox_event")
                        .getResultList()
                        .toArray())
                .doesNotContainNull()
                .doesNotHaveDuplicates();
        store.open(Set.of("outbox"));
        assertThat(store.pending(Set.of("outbox"))).isNotEmpty();
    }
}
