package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eeoutbox.internal.tenant.Stores;
import org.eeoutbox.jpa.operations.StoreAccess.Subject;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.AuditEntry;
import org.eeoutbox.operations.ConsumerInfo;
import org.eeoutbox.operations.EventContent;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Overview;
import org.eeoutbox.operations.Page;
import org.eeoutbox.operations.QuarantineCause;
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
