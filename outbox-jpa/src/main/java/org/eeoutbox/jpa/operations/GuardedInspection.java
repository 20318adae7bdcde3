package org.eeoutbox.jpa.operations;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
@Transactional(Transactional.TxType.NOT_SUPPORTED)
public class GuardedInspection implements OutboxInspection {

    @Inject
    private OperationsDatabase database;

    @Inject
    @Any
    private Instance<Object> beans;

    /** For CDI. */
    protected GuardedInspection() {}

    private OutboxInspection asViewer() {
        return database.inspectAs(RoleCheck.viewer(beans));
    }

    @Override
    public Overview overview() {
        return asViewer().overview();
    }

    @Override
    public List<QuarantineCause> quarantineCauses() {
        return asViewer().quarantineCauses();
    }

    @Override
    public Timeline timeline(AggregateKey aggregate, int limit, Optional<String> from) {
        return asViewer().timeline(aggregate, limit, from);
    }

    @Override
    public List<ConsumerInfo> consumers() {
        return asViewer().consumers();
    }

    @Override
    public Page<AuditEntry> audit(Optional<UUID> event, int limit, Optional<String> from) {
        return asViewer().audit(event, limit, from);
    }

    @Override
    public Optional<EventContent> reveal(UUID id, String reason) {
        return database.inspectAs(RoleCheck.operator(beans)).reveal(id, reason);
    }
}
