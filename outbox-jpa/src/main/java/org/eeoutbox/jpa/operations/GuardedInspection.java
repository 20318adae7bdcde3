package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.StoreAccess.Subject;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AggregateRef;
import org.eeoutbox.operations.AggregateView;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
import org.eeoutbox.operations.SearchResult;
import org.eeoutbox.operations.Timeline;
import org.jspecify.annotations.NullMarked;

/** The inspection for viewers and operators. Suspends the caller's transaction, like {@link GuardedOperations}. */
@NullMarked
@ApplicationScoped
public class GuardedInspection implements OutboxInspection {

    @Inject
    private Stores stores;

    @Inject
    private OperatorContext context;

    /** Present in the result of {@link #store}, which is no bean and gets no injection. */
    private final Optional<StoreAccess> chosen;

    /** For CDI. */
    protected GuardedInspection() {
        chosen = Optional.empty();
    }

    GuardedInspection(StoreAccess access) {
        chosen = Optional.of(access);
    }

    private StoreAccess access() {
        return chosen.orElseGet(() -> new StoreAccess(stores, context, Optional.empty()));
    }

    @Override
    public List<String> stores() {
        return access().names();
    }

    @Override
    public OutboxInspection store(String name) {
        return new GuardedInspection(access().choose(name));
    }

    @Override
    public Overview overview() {
        return access().asViewer(Subject.NONE, in -> in.inspection().overview());
    }

    @Override
    public List<QuarantineCause> quarantineCauses() {
        return access().asViewer(Subject.NONE, in -> in.inspection().quarantineCauses());
    }

    @Override
    public Timeline timeline(AggregateKey aggregate, int limit, Optional<String> from) {
        return access().asViewer(
                        Subject.of(aggregate), in -> in.inspection().timeline(in.stored(aggregate), limit, from));
    }

    @Override
    public AggregateView aggregate(AggregateRef aggregate, int limit) {
        return access().asViewer(new Subject(aggregate.tenant(), Optional.of(aggregate.id())), in -> {
            AggregateRef owned = in.implied()
                    .map(tenant -> AggregateRef.ofTenant(tenant, aggregate.type(), aggregate.id()))
                    .orElse(aggregate);
            AggregateView view = in.inspection().aggregate(owned, limit);
            return view.aggregate()
                    .tenant()
                    .flatMap(this::retirement)
                    .<AggregateView>map(note -> Views.Aggregate.withNote(view, note))
                    .orElse(view);
        });
    }

    /** No table records that an event was dropped. */
    private Optional<String> retirement(String tenant) {
        try {
            return access().stores()
                    .tenants()
                    .filter(tenants -> tenants.isRetired(tenant))
                    .map(tenants -> "The tenant '" + tenant + "' is retired. Its events that reached a consumer since"
                            + " then were dropped, although they are listed as published.");
        } catch (RuntimeException e) {
            return Optional.of(
                    "Tenants.isRetired has failed with " + e.getClass().getSimpleName()
                            + ", so it is unknown whether this tenant's events are being dropped.");
        }
    }

    @Override
    public SearchResult search(String text, Optional<String> tenant) {
        return access().asViewer(
                        new Subject(tenant.map(TenantRows::validName), Optional.of(text.strip())),
                        in -> in.inspection().search(text, tenant.or(in::implied)));
    }

    @Override
    public List<ConsumerInfo> consumers() {
        return access().asViewer(Subject.NONE, in -> in.inspection().consumers());
    }

    @Override
    public Page<AuditEntry> audit(Optional<UUID> event, int limit, Optional<String> from) {
        return access().asViewer(Subject.NONE, in -> in.inspection().audit(event, limit, from));
    }

    @Override
    public Optional<EventContent> reveal(UUID id, String reason) {
        return access().asOperator(Subject.NONE, in -> in.inspection().reveal(id, reason));
    }
}
