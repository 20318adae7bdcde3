package org.eeoutbox.jpa.operations.erase;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.jpa.operations.tables.TenantRows;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.Erasure;
import org.eeoutbox.operations.Intent;

/**
 * The protocol for erasing an aggregate or a tenant: check the privileges, plan, record the start, erase in short transactions,
 * count again, and record the result. A second erasure completes an interrupted one.
 */
public record Eraser(Operator operator, Intent intent) {

    /** Erases an aggregate, given by its stored key. */
    public Erasure aggregate(AggregateKey aggregate, boolean includeUnpublished) {
        ErasureSteps steps = new ErasureSteps(operator, "erase the aggregate");
        return run(steps, new AggregateScope(steps, aggregate, includeUnpublished));
    }

    /** Erases a tenant from this operator's store. */
    public Erasure tenant(String tenant) {
        return tenantIfKnown(tenant).orElseGet(() -> new Erasure(false, TenantErasure.NOTHING_FOUND, Map.of()));
    }

    /** Erases a tenant from several stores, given by their names. A store that has no rows of the tenant does not count. */
    public static Erasure tenant(String tenant, Map<String, Operator> stores, Intent intent) {
        Map<String, Long> rows = new TreeMap<>();
        List<String> explanations = new ArrayList<>();
        boolean done = true;
        for (Map.Entry<String, Operator> store : stores.entrySet()) {
            Erasure erasure =
                    new Eraser(store.getValue(), intent).tenantIfKnown(tenant).orElse(null);
            if (erasure != null) {
                erasure.rows().forEach((table, count) -> rows.merge(table, count, Long::sum));
                explanations.add("Store '" + store.getKey() + "': " + erasure.explanation());
                done &= erasure.done();
            }
        }
        return explanations.isEmpty()
                ? new Erasure(
                        false,
                        TenantErasure.NOTHING_FOUND + " Searched: " + String.join(", ", stores.keySet()) + ".",
                        rows)
                : new Erasure(done, String.join(" ", explanations), rows);
    }

    private Optional<Erasure> tenantIfKnown(String tenant) {
        String name = TenantRows.validName(tenant);
        ErasureSteps steps = new ErasureSteps(operator, "erase the tenant");
        TenantErasure scope = new TenantErasure(steps, name);
        Erasure erasure = run(steps, scope);
        return scope.isUnknown() ? Optional.empty() : Optional.of(erasure);
    }

    private Erasure run(ErasureSteps steps, ErasureScope scope) {
        ErasureScope.Plan plan = scope.plan();
        Erasure expected = plan.expected();
        if (intent.dryRun()) {
            return expected;
        }
        if (plan.rejected()) {
            audit(steps, scope, /* done= */ false, expected.explanation());
            return expected;
        }
        audit(steps, scope, /* done= */ true, "Erasure started. Rows found: " + expected.rows());
        try {
            scope.erase();
            Optional<String> remainder = scope.remainder();
            String explanation = remainder.orElse(expected.explanation());
            audit(steps, scope, /* done= */ true, explanation + " Rows: " + steps.erased());
            return new Erasure(remainder.isEmpty() && expected.done(), explanation, steps.erased());
        } catch (OutboxStoreException e) {
            throw new OutboxStoreException(
                    "The erasure is incomplete, and " + scope.mayBeBlocked()
                            + " may be blocked until you run it again. " + e.getMessage(),
                    e);
        }
    }

    private void audit(ErasureSteps steps, ErasureScope scope, boolean done, String text) {
        steps.run(session -> {
            scope.audit(session, intent, done, text);
            return true;
        });
    }
}
