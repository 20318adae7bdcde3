package org.eeoutbox.jpa.operations;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxOperationException;
import org.eeoutbox.internal.tenant.QualifiedId;
import org.eeoutbox.internal.tenant.Store;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the caller's role, and runs an operation in the right store: the chosen one, or else that of the tenant that the
 * operation names, or else the current tenant's, or else the default store.
 */
@NullMarked
record StoreAccess(Stores stores, OperatorContext context, Optional<String> chosen) implements Access {

    private static final int NAMED_STORES = 20;

    /** Where and as whom a call runs, and the tenant that was current when it began. */
    private record Target(String store, Operator operator, Optional<String> current) {}

    @Override
    public <T> T run(Role role, Subject subject, Function<Operator, T> work) {
        return inStore(role, subject, target -> work.apply(target.operator()));
    }

    /** Has the relay poll the store afterwards, even if the work fails halfway. */
    @Override
    public <T> T change(Subject subject, Function<Operator, T> work) {
        return inStore(Role.OPERATOR, subject, target -> {
            try {
                Operator operator = target.operator();
                if (subject.key().isPresent()
                        && target.current().isPresent()
                        && operator.impliedTenant().isEmpty()) {
                    requireUnambiguous(subject.key().get(), target.current().get(), operator.name());
                }
                return work.apply(operator);
            } finally {
                if (!target.store().equals(Tenants.DEFAULT_STORE)) {
                    context.poll(target.store());
                }
            }
        });
    }

    /**
     * Runs an operator's work on the chosen store, or else on a tenant's own and on the default one, which has what was parked
     * while the tenant was unknown. The work gets the stores by name.
     */
    <T> T inStoresOf(String tenant, Function<Map<String, Operator>, T> work) {
        String actor = context.operator();
        String valid = TenantRows.validName(tenant);
        return context.withoutTransaction(() -> {
            Map<String, Operator> operators = new LinkedHashMap<>();
            for (Store store :
                    chosen.isPresent() ? List.of(named(chosen.get())) : List.of(of(valid), stores.defaultStore())) {
                operators.put(store.name(), operator(store, actor, Optional.empty()));
            }
            return work.apply(operators);
        });
    }

    /** A note for the view of a retired tenant's aggregate, since no table records that an event was dropped. */
    Optional<String> retirement(String tenant) {
        try {
            return stores.tenants()
                    .filter(tenants -> tenants.isRetired(tenant))
                    .map(tenants -> "The tenant '" + tenant + "' is retired. Its events that reached a consumer since"
                            + " then were dropped, although they are listed as published.");
        } catch (RuntimeException e) {
            return Optional.of(
                    "Tenants.isRetired has failed with " + e.getClass().getSimpleName()
                            + ", so it is unknown whether this tenant's events are being dropped.");
        }
    }

    /** An id that names a tenant may also be a plain id of the current one, which its users can choose. */
    private void requireUnambiguous(AggregateKey key, String current, String actor) {
        if (!QualifiedId.belongsTo(key.id(), current)) {
            throw new OutboxOperationException("Nothing was changed, because the aggregate's ID names another tenant"
                    + " than the current one. For the current tenant's aggregate, pass that ID to"
                    + " AggregateKey.ofTenant. For the other one, choose its store by name.");
        }
        AggregateKey own = AggregateKey.ofTenant(current, key.channel(), key.type(), key.id());
        if (own.id().length() <= OutboxMessage.MAX_AGGREGATE_ID
                && !OperatedStore.database(of(current))
                        .inspectAs(actor)
                        .timeline(own, 1, Optional.empty())
                        .events()
                        .items()
                        .isEmpty()) {
            throw new OutboxOperationException("Nothing was changed, because the aggregate's ID begins with a tenant's"
                    + " name, and is also a plain ID of the current tenant. For the current tenant's aggregate, pass"
                    + " that ID to AggregateKey.ofTenant. For the other one, choose its store by name.");
        }
    }

    List<String> names() {
        context.viewer();
        // A node without a relay may not have read the list yet.
        return context.withoutTransaction(() -> names(stores.listed().isEmpty() ? stores.refresh() : stores.listed()));
    }

    String storeOf(String tenant) {
        context.viewer();
        String valid = TenantRows.validName(tenant);
        return context.withoutTransaction(() -> of(valid).name());
    }

    StoreAccess choose(String name) {
        context.viewer();
        context.withoutTransaction(() -> named(name));
        return new StoreAccess(stores, context, Optional.of(name));
    }

    private <T> T inStore(Role role, Subject subject, Function<Target, T> work) {
        String actor = role == Role.VIEWER ? context.viewer() : context.operator();
        // The application may keep its tenant in the transaction, so ask before that is suspended.
        Optional<String> current =
                chosen.isPresent() ? Optional.empty() : stores.tenants().flatMap(Tenants::current);
        return context.withoutTransaction(() -> work.apply(target(actor, subject, current)));
    }

    private Target target(String actor, Subject subject, Optional<String> current) {
        if (chosen.isPresent() || stores.tenants().isEmpty()) {
            Store store = named(chosen.orElse(Tenants.DEFAULT_STORE));
            return new Target(store.name(), operator(store, actor, Optional.empty()), current);
        }
        Optional<String> named = subject.tenant()
                .or(() -> subject.aggregateId()
                        .flatMap(id -> QualifiedId.parse(id).tenant())
                        .filter(this::isTenant));
        Store store = named.or(() -> current).map(this::of).orElseGet(stores::defaultStore);
        return new Target(
                store.name(), operator(store, actor, named.isPresent() ? Optional.empty() : current), current);
    }

    private Operator operator(Store store, String actor, Optional<String> impliedTenant) {
        return OperatedStore.database(store).operator(actor, stores.tenants().isPresent(), impliedTenant);
    }

    /** Tells a stored id from a plain one that contains a slash. */
    private boolean isTenant(String name) {
        return stores.tenants().orElseThrow().exists(name)
                || find(stores.listed(), name).isPresent();
    }

    private Store of(String tenant) {
        try {
            return stores.tenants().isPresent() ? stores.of(tenant) : stores.defaultStore();
        } catch (OutboxConfigurationException e) {
            throw new OutboxOperationException(e.getMessage() + " To operate on a store, choose it by name.", e);
        }
    }

    private Store named(String name) {
        if (name.equals(Tenants.DEFAULT_STORE)) {
            return stores.defaultStore();
        }
        return find(stores.listed(), name)
                .or(() -> find(stores.refresh(), name))
                .orElseThrow(() -> unknown(name));
    }

    private OutboxOperationException unknown(String name) {
        List<String> known = names(stores.listed());
        return new OutboxOperationException("Unknown store '%.100s'. Known stores: %s%s."
                .formatted(
                        name,
                        String.join(", ", known.subList(0, Math.min(known.size(), NAMED_STORES))),
                        known.size() > NAMED_STORES ? " and " + (known.size() - NAMED_STORES) + " more" : ""));
    }

    private static Optional<Store> find(List<Store> listed, String name) {
        return listed.stream().filter(store -> store.name().equals(name)).findAny();
    }

    private static List<String> names(List<Store> listed) {
        return Stream.concat(
                        Stream.of(Tenants.DEFAULT_STORE),
                        listed.stream().map(Store::name).sorted())
                .toList();
    }
}
