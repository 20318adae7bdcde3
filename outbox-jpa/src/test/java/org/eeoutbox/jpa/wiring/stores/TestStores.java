package org.eeoutbox.jpa.wiring.stores;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.eeoutbox.jpa.capture.JdbcParking;
import org.eeoutbox.jpa.retention.Application;
import org.eeoutbox.jpa.retention.RetentionPeriods;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.spi.Tenants;

/** The stores of a deployment without a container, and the application's bean that lists them. */
public final class TestStores implements Tenants {

    public static final Set<String> CHANNELS = Set.of("orders");

    public final Map<String, DataSource> listed = new HashMap<>();
    public final JdbcStores stores;

    final Map<String, String> named = new HashMap<>();
    final AtomicLong clock = new AtomicLong();
    Supplier<Map<String, DataSource>> listing = () -> listed;

    private String tenant;

    private TestStores(DataSource unit, Schema.Mode mode, boolean withBean, Optional<String> oneStoreOnly) {
        Duration day = Duration.ofDays(1);
        RetentionPeriods periods = new RetentionPeriods(day, day, day);
        StoreSettings settings = new StoreSettings(
                "jdbc/shop",
                CHANNELS,
                1,
                mode,
                periods,
                TableNames.DEFAULT,
                Optional.empty(),
                Optional.empty(),
                Set.of());
        JdbcStore.Shared shared = new JdbcStore.Shared(
                settings, () -> new Application("shop", CHANNELS, periods, List.of(), "", true), JdbcParking::new);
        stores = new JdbcStores(
                new JdbcStore(DEFAULT_STORE, new Schema(unit, mode, TableNames.DEFAULT), Optional::empty, shared),
                shared,
                new JdbcStores.Host(
                        () -> withBean ? Optional.of(this) : Optional.empty(),
                        oneStoreOnly,
                        Runnable::run,
                        clock::get));
    }

    public static TestStores withBean(DataSource unit, Schema.Mode mode) {
        return new TestStores(unit, mode, true, Optional.empty());
    }

    public static TestStores withoutBean(DataSource unit, Schema.Mode mode) {
        return new TestStores(unit, mode, false, Optional.empty());
    }

    static TestStores withCdc(DataSource unit) {
        return new TestStores(unit, Schema.Mode.CREATE, true, Optional.of("CDC (outbox.cdc.url)"));
    }

    /** What capture gets on a thread of this tenant. */
    public CurrentStore.Scope scopeOf(String name) {
        tenant = name;
        return new CurrentStore(stores, Runnable::run).get(() -> "An event was fired");
    }

    @Override
    public Optional<String> current() {
        return Optional.ofNullable(tenant);
    }

    @Override
    public boolean exists(String name) {
        return true;
    }

    @Override
    public void runAs(String name, Runnable call) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, DataSource> stores() {
        return listing.get();
    }

    @Override
    public Optional<String> storeOf(String name) {
        return Optional.ofNullable(named.get(name));
    }
}
