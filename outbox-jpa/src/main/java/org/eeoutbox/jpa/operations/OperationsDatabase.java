package org.eeoutbox.jpa.operations;

import static java.util.Objects.requireNonNull;

import java.util.List;
import javax.sql.DataSource;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;

/**
 * The database that operators work on. Asks for no role: whoever has the data source may do everything. Safe for use by
 * several threads.
 */
public final class OperationsDatabase {

    private final Transactions transactions;
    private final Schema schema;

    /**
     * A database that has not been touched yet.
     *
     * @param dataSource where the tables are; its connections must allow local transactions
     * @param schema the check that they are there, made before the first operation
     */
    public OperationsDatabase(DataSource dataSource, Schema schema) {
        this.transactions = new Transactions(dataSource, schema);
        this.schema = schema;
    }

    /**
     * The operations of one operator. Must be used outside any JTA transaction.
     *
     * @param actor who it is, for {@code outbox_audit}
     * @return operations that check no role
     * @throws org.eeoutbox.OutboxConfigurationException if the tables are not there or do not fit
     */
    public OutboxOperations as(String actor) {
        return as(actor, false);
    }

    /**
     * Like {@link #as(String)}, for a caller that may know that the application has tenants.
     *
     * @param withTenants {@code false} to find that out from the stored events
     */
    public OutboxOperations as(String actor, boolean withTenants) {
        schema.dialect();
        return new JdbcOperations(transactions, new Audit(requireNonNull(actor, "actor")), new TenantUse(withTenants));
    }

    /** Like {@link #as(String)}, for the read-only views. */
    public OutboxInspection inspectAs(String actor) {
        schema.dialect();
        return new JdbcInspection(transactions, new Audit(requireNonNull(actor, "actor")));
    }

    /**
     * The channels that a relay has registered.
     *
     * @return their names, sorted
     */
    public List<String> channels() {
        return transactions.run("list the channels", Session::channels);
    }

    /** Whether a sample of the stored events shows that the application has tenants. */
    public boolean hasTenants() {
        return transactions.run("look for tenants", session -> new TenantUse(false).isInUse(session.sql()));
    }
}
