package org.eeoutbox.console;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.relay.RelayStatus;
import org.eeoutbox.internal.relay.StoreStatus;
import org.eeoutbox.internal.relay.StoreStatus.State;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.jpa.store.TableNames;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.Backlog.Standing;
import org.h2.jdbcx.JdbcDataSource;

/** A default store, a store whose name and tenant are markup, and one whose database is missing. */
final class TenantStores implements RelayStatus {

    static final String PATH = "/tenants/ops/";
    static final Tables SHARED = new Tables("shared");
    static final Tables LISTED = new Tables("listed");
    private static final Map<String, OperationsDatabase> STORES =
            Map.of("default", SHARED.database, Tables.MARKUP, LISTED.database, "stopped", missing());
    static final Backend BACKEND = new Backend(
            bean(OutboxOperations.class, database -> database.as("operator")),
            bean(OutboxInspection.class, database -> database.inspectAs("operator")),
            new TenantStores(),
            List.of(),
            true);

    private static OperationsDatabase missing() {
        JdbcDataSource source = new JdbcDataSource();
        source.setURL("jdbc:h2:mem:missing;IFEXISTS=TRUE");
        return new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, TableNames.DEFAULT));
    }

    /** Rejects any call without a chosen store, which in the real bean would depend on the request's tenant. */
    private static <T> T bean(Class<T> type, Function<OperationsDatabase, T> open) {
        return proxy(type, (bean, method, arguments) -> switch (method.getName()) {
            case "stores" -> List.of("default", Tables.MARKUP, "stopped");
            case "storeOf" -> arguments[0].equals("small") ? "default" : arguments[0];
            case "store" -> {
                OperationsDatabase database = Optional.ofNullable(STORES.get((String) arguments[0]))
                        .orElseThrow(() -> new OutboxOperationException("Unknown store '" + arguments[0] + "'."));
                yield proxy(type, (store, call, values) -> {
                    try {
                        return call.invoke(open.apply(database), values);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
            }
            default -> throw new IllegalStateException("No store was chosen for " + method);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    static void reset() {
        SHARED.reset();
        SHARED.assign("small");
        LISTED.reset();
        LISTED.assign(Tables.MARKUP);
    }

    @Override
    public Map<String, Channel> channels() {
        return Map.of();
    }

    @Override
    public List<StoreStatus> stores() {
        return List.of(
                available(Tables.MARKUP, 1),
                available("healthy", 0),
                new StoreStatus("stopped", State.UNAVAILABLE, Optional.of("Connection refused."), Map.of()));
    }

    private static StoreStatus available(String name, long quarantined) {
        Standing standing = new Standing(0, Optional.empty(), 0, 0, quarantined, false, Optional.empty());
        return new StoreStatus(name, State.AVAILABLE, Optional.empty(), Map.of("orders", standing));
    }
}
