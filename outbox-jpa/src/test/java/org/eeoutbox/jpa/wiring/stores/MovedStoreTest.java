package org.eeoutbox.jpa.wiring.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.wiring.stores.TestStores.CHANNELS;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Schema;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A listed name leads to another database than before, or to none. */
class MovedStoreTest {

    private final List<Connection> anchors = new ArrayList<>();
    private final TestStores bean = TestStores.withBean(database(), Schema.Mode.CREATE);

    MovedStoreTest() throws SQLException {}

    @AfterEach
    void close() throws SQLException {
        for (Connection anchor : anchors) {
            anchor.close();
        }
    }

    private JdbcDataSource database() throws SQLException {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + UUID.randomUUID());
        anchors.add(source.getConnection());
        return source;
    }

    private Store serve(JdbcDataSource source, int events) throws SQLException {
        bean.listed.put("acme", source);
        Store store = bean.stores.refresh().get(0);
        store.check();
        store.outbox().open(CHANNELS);
        try (Connection connection = source.getConnection()) {
            for (int i = 0; i < events; i++) {
                Sql.verbatim(connection)
                        .execute("INSERT INTO outbox_event (channel, shard, id, aggregatetype, aggregateid, type,"
                                + " schema_version, content_type, occurred_at) VALUES ('orders', 0, RANDOM_UUID(),"
                                + " 'order', '1', 'placed', 1, 'text/plain', CURRENT_TIMESTAMP)");
            }
        }
        return store;
    }

    private static long pending(Store store) {
        return store.backlog().read(CHANNELS).get("orders").pending();
    }

    @Test
    void theReplacedStoreCountsTheEventsOfItsOwnDatabase() throws SQLException {
        Store old = serve(database(), 2);
        serve(database(), 5);

        Store replacement = bean.stores.refresh().get(0);

        assertThat(pending(old)).isEqualTo(2);
        assertThat(pending(replacement)).isEqualTo(5);
    }

    @Test
    void aRemovedStoreWhoseDataSourceWasReconfiguredCountsNothing() throws SQLException {
        JdbcDataSource source = database();
        Store old = serve(source, 2);
        source.setURL(database().getURL());
        serve(source, 5);
        bean.listed.clear();

        bean.stores.refresh();

        assertThatThrownBy(() -> pending(old)).hasStackTraceContaining("now leads to another database");
    }

    @Test
    void aStoreWithoutADataSourceWorksOnceItHasOne() throws SQLException {
        bean.listed.put("acme", null);
        Store store = bean.stores.refresh().get(0);
        assertThat(store.isAvailable()).isFalse();

        assertThat(serve(database(), 1)).isSameAs(store);
        assertThat(pending(store)).isEqualTo(1);
    }

    @Test
    void theListIsUnknownUntilTheBeanHasAnswered() {
        bean.listing = () -> {
            throw new IllegalStateException("A JNDI name is missing.");
        };
        bean.stores.start();
        assertThat(bean.stores.isListKnown()).isFalse();

        bean.listing = () -> bean.listed;
        bean.stores.refresh();

        assertThat(bean.stores.isListKnown()).isTrue();
    }
}
