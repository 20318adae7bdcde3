package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.jpa.capture.RouteContract.events;
import static org.eeoutbox.jpa.capture.RouteContract.registerRelay;
import static org.eeoutbox.jpa.wiring.stores.TestStores.CHANNELS;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.OutboxCaptureException;
import org.eeoutbox.jpa.InnoDbServer;
import org.eeoutbox.jpa.MariaDbServer;
import org.eeoutbox.jpa.capture.tenant.RouteCheck;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;
import org.eeoutbox.jpa.wiring.stores.TestStores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The databases of one server are schemas, so a connection can reach the tables of another. */
class MariaDbRouteIT {

    private InnoDbServer home;
    private InnoDbServer acme;
    private InnoDbServer globex;

    InnoDbServer database() {
        return MariaDbServer.start();
    }

    @BeforeEach
    void start() {
        home = database();
        acme = database();
        globex = database();
        List.of(home, acme, globex).forEach(InnoDbServer::install);
    }

    @AfterEach
    void stop() {
        List.of(home, acme, globex).forEach(InnoDbServer::close);
    }

    @Test
    void aTenantsConnectionThatReachesTheStoreIsAccepted() throws SQLException {
        TestStores application = TestStores.withoutBean(home.owner(), Schema.Mode.VALIDATE);
        application.stores.defaultStore().check();

        fire(application, "acme", acme.superuser());

        assertThat(events(home.owner())).containsExactly("acme");
        assertThat(events(acme.owner())).isEmpty();
    }

    @Test
    void whereTenantsHaveTheirOwnRelaysOneWithoutIsRefused() throws SQLException {
        registerRelay(acme.owner());
        TestStores application = TestStores.withoutBean(home.superuser(), Schema.Mode.VALIDATE);
        application.stores.defaultStore().check();

        fire(application, "acme", acme.superuser());
        try (Connection switched = home.superuser().getConnection();
                Connection other = globex.superuser().getConnection()) {
            switched.setCatalog(other.getCatalog());
            assertThatThrownBy(() -> fire(application, "globex", switched))
                    .isInstanceOf(OutboxCaptureException.class)
                    .hasMessageContaining("another database (" + other.getCatalog() + ")");
        }

        assertThat(events(acme.owner())).containsExactly("acme");
        assertThat(events(globex.owner())).isEmpty();
    }

    @Test
    void listedDatabasesOfOneServerKeepTheirOwnEvents() throws SQLException {
        TestStores application = TestStores.withBean(home.superuser(), Schema.Mode.VALIDATE);
        application.listed.put("acme", acme.superuser());
        application.listed.put("globex", globex.superuser());
        registerRelay(acme.owner());
        application.stores.refresh();
        application.stores.defaultStore().check();

        fire(application, "acme", acme.superuser());
        fire(application, "globex", globex.superuser());
        fire(application, "initech", acme.superuser());

        assertThat(events(acme.owner())).containsExactly("acme");
        assertThat(events(globex.owner())).containsExactly("globex");
        assertThat(events(home.owner())).containsExactly("initech");
    }

    private static void fire(TestStores application, String tenant, DataSource routed) throws SQLException {
        try (Connection connection = routed.getConnection()) {
            fire(application, tenant, connection);
        }
    }

    private static void fire(TestStores application, String tenant, Connection connection) {
        Scope scope = application.scopeOf(tenant);
        new RouteCheck(true, application.stores::hasEverListed)
                .check(new TransactionSql.ByConnection(connection), scope, CHANNELS);
        WriterContract.write(connection, scope.store().schema(), WriterContract.message(tenant));
    }
}
