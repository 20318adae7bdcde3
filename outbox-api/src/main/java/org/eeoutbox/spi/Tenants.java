package org.eeoutbox.spi;

import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the outbox tenant-aware. An application has at most one CDI bean of this type, which must be thread-safe:
 *
 * <pre>{@code
 * @ApplicationScoped
 * public class ShopTenants implements Tenants {
 *     public Optional<String> current() {
 *         return Optional.ofNullable(TenantContext.get());
 *     }
 *
 *     public boolean exists(String tenant) {
 *         return Set.of("acme", "globex").contains(tenant);
 *     }
 *
 *     public void runAs(String tenant, Runnable call) {
 *         String before = TenantContext.get();
 *         TenantContext.set(tenant);
 *         try {
 *             call.run();
 *         } finally {
 *             TenantContext.set(before);
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>Each event is stored with the tenant that fired it, and each typed consumer runs as its event's tenant. Tenants
 * with equal aggregate ids have separate aggregates. A tenant's name is any text of 1 to {@value #MAX_NAME} characters
 * that is not blank and has no control character. Names are compared exactly.
 */
@NullMarked
public interface Tenants {

    /** The most characters in the name of a tenant or a store. */
    int MAX_NAME = 64;

    /** The name of the store in the data source of the outbox's persistence unit. */
    String DEFAULT_STORE = "default";

    /**
     * Names the tenant of the calling thread. Asked whenever an event is fired or cancelled, which fails without one.
     * For work that belongs to no customer, return a name of its own, such as {@code system}.
     *
     * @return empty if the thread has no tenant
     */
    Optional<String> current();

    /**
     * Checks the tenant of a delivered event, whose name may come from any producer. Asked for each delivery, outside
     * any transaction. An event of an unknown tenant fails like any other, and is never skipped. If this throws, the
     * tenant is unavailable: its events wait, and use no attempts. If it throws for several tenants, the log names only
     * one. If it hangs, that counts as a slow call of the consumer. The same holds for {@link #isRetired} and {@link
     * #storeOf}.
     *
     * @param tenant a valid name
     * @return whether {@link #runAs} can enter it
     */
    boolean exists(String tenant);

    /**
     * Says that a tenant has left for good. Its remaining events are then <strong>dropped</strong> instead of
     * delivered, which is logged and counted. Nothing else retires a tenant. Asked for each delivery, before {@link
     * #exists} and outside any transaction, so a retired tenant needs neither to exist nor to have a store.
     *
     * <p>Answer from a record of the tenant's departure, never from its absence in a list: a new tenant's events can
     * arrive before this node knows it. If this throws, the events wait.
     *
     * @param tenant a valid name
     * @return false by default
     */
    default boolean isRetired(String tenant) {
        return false;
    }

    /**
     * Runs a call as a tenant, on the calling thread, and restores the thread's state afterwards. Called before the
     * inbox, the transaction and every interceptor of a consumer. Whatever the call throws must pass through. A
     * request context is active, so the tenant can be kept in a {@code @RequestScoped} bean.
     *
     * @param tenant one that {@link #exists}
     * @param call to be run once; {@link #current} must name the tenant meanwhile
     */
    void runAs(String tenant, Runnable call);

    /**
     * Prepares a consumer's transaction for its tenant, for example by setting the variable that a row-level security
     * policy reads. Called inside {@link #runAs} and in the transaction, before the inbox and the consumer's method
     * use it. It is called once for a transaction, also if a batch of events shares it. If it throws, the consumer is
     * not called, the transaction is rolled back and the event is kept.
     *
     * <p>It is called for each transaction that begins during a consumer's call:
     *
     * <ul>
     *   <li>In the inbox's transaction, it runs before the inbox's first statement. The inbox begins that transaction
     *       inside the consumer's interceptors. If one of those uses the database, add {@code @Transactional} to the
     *       consumer, so that the transaction begins earlier.
     *   <li>In a transaction of {@code @Transactional} or of an EJB, on the consumer or on a bean that it calls, it
     *       runs before that bean's method and CDI interceptors. An EJB that is declared only in {@code ejb-jar.xml}
     *       gets the call only if it is the consumer itself.
     *   <li>It also runs in transactions on other data sources, which then have two participants and need XA.
     *   <li>It is not called for a {@code UserTransaction}. Call it yourself after {@code begin()}.
     * </ul>
     *
     * <p>If {@code Inbox.process} joins a transaction that was prepared for another tenant, the outbox flushes and
     * calls this method before the work, and again for the first tenant after it.
     *
     * @param tenant the current tenant
     */
    default void afterBegin(String tenant) {}

    /**
     * Finds the tenant of an event that carries none: one that is older than this bean, or from another producer.
     * Keep it fast, since it is also called on the connector's thread when a message arrives.
     *
     * <p>While an event without a tenant is kept, later events with its aggregate id and a derived tenant wait behind
     * it, whichever tenant that is.
     *
     * @param event its attributes and headers
     * @return the same answer at each delivery; empty by default, so that the event fails and is kept
     */
    default Optional<String> derive(EventMetadata event) {
        return Optional.empty();
    }

    /**
     * Lists the databases that have outbox tables of their own, besides the default store. Asked at the start and then
     * every few seconds, so stores can be added and removed while the application runs. If this throws, the last list
     * stays in force. So if one data source cannot be found, list its name with {@code null}: only that store is then
     * unavailable. All stores have the same kind of database and the same schema name.
     *
     * @return data sources by the stores' names; empty by default
     */
    default Map<String, @Nullable DataSource> stores() {
        return Map.of();
    }

    /**
     * Names the store in the database to which the persistence unit routes a tenant. Override it where several tenants
     * share a listed store. Asked outside any transaction, whenever an event is fired or delivered.
     *
     * @param tenant a tenant's name
     * @return a key of {@link #stores}, or {@link #DEFAULT_STORE}; by default empty, which means the store that is
     *     listed under the tenant's name, or the default store if none has ever been
     */
    default Optional<String> storeOf(String tenant) {
        return Optional.empty();
    }
}
