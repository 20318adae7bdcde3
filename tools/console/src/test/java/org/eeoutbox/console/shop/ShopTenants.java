package org.eeoutbox.console.shop;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.spi.Tenants;
import org.h2.jdbcx.JdbcDataSource;

/** Every thread belongs to the tenant acme, which is in the default store. Of the other two stores, one is missing. */
@ApplicationScoped
public class ShopTenants implements Tenants {

    private final Map<String, DataSource> stores =
            Map.of("eu", h2("eu;DB_CLOSE_DELAY=-1"), "stopped", h2("stopped;IFEXISTS=TRUE"));

    private static DataSource h2(String database) {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:" + database);
        return source;
    }

    @Override
    public Optional<String> current() {
        return Optional.of("acme");
    }

    @Override
    public boolean exists(String tenant) {
        return tenant.equals("acme");
    }

    @Override
    public void runAs(String tenant, Runnable call) {
        call.run();
    }

    @Override
    public Map<String, DataSource> stores() {
        return stores;
    }

    @Override
    public Optional<String> storeOf(String tenant) {
        return Optional.of(DEFAULT_STORE);
    }
}
