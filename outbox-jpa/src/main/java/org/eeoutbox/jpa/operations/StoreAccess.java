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
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.spi.Tenants;
import org.jspecify.annotations.NullMarked;

/**
 * Checks the caller's role, and runs an operation in the right store: the chosen one, or else that of the tenant that the
 * operation names, or else the current tenant's, or else the default store.
 */
@NullMarked
record StoreAccess(Stores stores, OperatorContext context, Optional<String> chosen) {

    private static final int NAMED_STORES = 20;

    /** What an operation's arguments say about its tenant. */
    record Subject(Optional<String> tenant, Optional<String> aggregateId) {

        static final Subject NONE = new Subject(Optional.empty(), Optional.empty());

        static Subject of(EventCriteria criteria) {
            return new Subject(criteria.tenant(), criteria.aggregateId());
        }

        static Subject of(AggregateKey key) {
            return new Subject(Optional.empty(), Optional.of(key.id()));
        }
    }

    /** Where and as whom an operation runs. {@code implied} is the current tenant, if the operation names no other. */
    record Target(Store store, String actor, boolean withTenants, Optional<String> implied) {

        OutboxOperations operations() {
            return OperatedStore.database(store).as(actor, withTenants);
        }

        OutboxInspection inspection() {
            return OperatedStore.database(store).inspectAs(actor);
        }

        AggregateKey stored(AggregateKey key) {
            return implied.map(tenant -> AggregateKey.ofTenant(tenant, key.channel(), key.type(), key.id()))
                    .orElse(key);
        }
    }

    <T> T asViewer(Subject subject, Function<Target, T> operation) {
        return run(context.viewer(), subject, operation);
    }

    <T> T asOperator(Subject subject, Function<Target, T> operation) {
        return run(context.operator(), subject, operation);
    }

    /** For an operation after which events may be due, even if it fails halfway. */
    <T> T change(Subject subject, Function<Target, T> operation) {
        return asOperator(subject, target -> {
            try {
                return operation.apply(target);
            } finally {
                if (!target.store().name().equals(Tenants.DEFAULT_STORE)) {
                    context.poll(target.store().name());
                }
            }
        });
    }

    /** The same for one aggregate. */
    <T> T change(AggregateKey key, Function<Target, T> operation) {
        Optional<String> current = currentTenant();
        return change(Subject.of(key), target -> {
            if (current.isPresent() && target.implied().isEmpty()) {
                requireUnambiguous(key, current.get(), target.actor());
            }
            return operation.apply(target);
        });
    }

    /**
     * Runs an operation in the chosen store, or else in a tenant's own and in the default one, which has what was parked
     * while the tenant was unknown. Returns the results by store.
     */
    <T> Map<String, T> inStoresOf(String tenant, Function<Target, T> operation) {
        String actor = context.operator();
        String valid = TenantRows.validName(tenant);
        return context.withoutTransaction(() -> {
            Map<String, T> results = new LinkedHashMap<>();
            for (Store store :
                    chosen.isPresent() ? List.of(named(chosen.get())) : List.of(of(valid), stores.defaultStore())) {
                results.computeIfAbsent(
                        store.name(), name -> operation.apply(new Target(store, actor, true, Optional.empty())));
            }
            return results;
        });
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

    private <T> T run(String actor, Subject subject, Function<Target, T> operation) {
        Optional<String> current = currentTenant();
        return context.withoutTransaction(() -> operation.apply(target(actor, subject, current)));
    }

    /** Ask before the transaction is suspended, since the application may keep its tenant there. */
    private Optional<String> currentTenant() {
        return chosen.isPresent() ? Optional.empty() : stores.tenants().flatMap(Tenants::current);
    }

    private Target target(String actor, Subject subject, Optional<String> current) {
        boolean withTenants = stores.tenants().isPresent();
        if (chosen.isPresent() || !withTenants) {
            return new Target(named(chosen.orElse(Tenants.DEFAULT_STORE)), actor, withTenants, Optional.empty());
        }
        Optional<String> named = subject.tenant()
                .or(() -> subject.aggregateId()
                        .flatMap(id -> QualifiedId.parse(id).tenant())
                        .filter(this::isTenant));
        Store store = named.or(() -> current).map(this::of).orElseGet(stores::defaultStore);
        return new Target(store, actor, true, named.isPresent() ? Optional.empty() : current);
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
