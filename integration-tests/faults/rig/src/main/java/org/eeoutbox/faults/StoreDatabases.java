package org.eeoutbox.faults;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.lab.JdbcResource;
import org.eeoutbox.lab.Postgres;
import org.eeoutbox.lab.TcpProxy;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;
import org.postgresql.ds.PGSimpleDataSource;

/** The default store's database, and a copy of it for each tenant, which the nodes reach through a proxy of its own. */
@NullMarked
final class StoreDatabases implements AutoCloseable {

    private static final String DEFAULT_DATABASE = "postgres";

    private final Postgres server;
    private final Map<String, TcpProxy> proxies = new LinkedHashMap<>();

    /** Creates the databases, with the users and roles of production. */
    StoreDatabases(Postgres server, List<String> tenants) throws SQLException {
        this.server = server;
        Accounts accounts = new Accounts(server);
        accounts.createOwner();
        DataSource owner = accounts.of(Accounts.OWNER);
        new Schema(owner, Schema.Mode.CREATE, TableNames.DEFAULT).dialect();
        StoreRows.createTables(owner);
        accounts.createUsers();
        for (String tenant : tenants) {
            execute("CREATE DATABASE " + tenant + " TEMPLATE " + DEFAULT_DATABASE);
            proxies.put(tenant, new TcpProxy(server.port()));
        }
    }

    /** The connection pools of a node. */
    List<JdbcResource> resources() {
        List<JdbcResource> resources = new ArrayList<>();
        resources.add(resource("ledger", url(server.port(), DEFAULT_DATABASE)));
        proxies.forEach((tenant, proxy) -> resources.add(resource(tenant, url(proxy.port(), tenant))));
        return resources;
    }

    private JdbcResource resource(String name, String url) {
        return JdbcResource.of("jdbc/" + name, server)
                .with("URL", url)
                .with("user", Accounts.NODE)
                .with("password", Accounts.PASSWORD)
                .with("socketTimeout", "10")
                .with("connectTimeout", "5")
                .validating();
    }

    void beginOutage(String store, StorePlan.Outage outage) throws SQLException {
        switch (outage) {
            case STOPPED -> {
                execute("ALTER DATABASE " + store + " ALLOW_CONNECTIONS false");
                execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '" + store + "'");
            }
            case CUT -> proxy(store).cut();
            case SILENT -> proxy(store).silence();
        }
    }

    void endOutage(String store) throws SQLException {
        execute("ALTER DATABASE " + store + " ALLOW_CONNECTIONS true");
        proxy(store).pass();
    }

    /** Reads a run's rows as the superuser, from the default store and from those of the given tenants. */
    List<StoreRows> read(String run, List<String> tenants) throws SQLException {
        List<StoreRows> rows = new ArrayList<>();
        rows.add(StoreRows.read(Tenants.DEFAULT_STORE, superuser(DEFAULT_DATABASE), run));
        for (String tenant : tenants) {
            rows.add(StoreRows.read(tenant, superuser(tenant), run));
        }
        return rows;
    }

    private TcpProxy proxy(String store) {
        return Objects.requireNonNull(proxies.get(store), store);
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = superuser("template1").getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private DataSource superuser(String database) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url(server.port(), database));
        source.setUser(server.user());
        return source;
    }

    private static String url(int port, String database) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + database;
    }

    @Override
    public void close() {
        proxies.values().forEach(TcpProxy::close);
    }
}
