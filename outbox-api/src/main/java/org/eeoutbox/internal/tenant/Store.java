package org.eeoutbox.internal.tenant;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.relay.Housekeeping;
import org.eeoutbox.internal.report.ConsumerReport;
import org.eeoutbox.internal.report.ReportWriter;
import org.eeoutbox.spi.Backlog;
import org.eeoutbox.spi.OutboxStore;

/** One set of outbox tables. It holds no thread and no connection, and only its parts reach the database. Thread-safe. */
public interface Store {

    /**
     * Its key in {@link org.eeoutbox.spi.Tenants#stores}, or {@link org.eeoutbox.spi.Tenants#DEFAULT_STORE}.
     *
     * @return the name
     */
    String name();

    /**
     * The relay's view of the tables.
     *
     * @return the same object each time
     */
    OutboxStore outbox();

    /**
     * What the gauges and health read.
     *
     * @return the same object each time
     */
    Backlog backlog();

    /**
     * Retention.
     *
     * @return the same object each time
     */
    Housekeeping housekeeping();

    /**
     * The consumers' parked events.
     *
     * @return the same object each time
     */
    Parking parking();

    /**
     * Checks the tables, creates or migrates them where {@code outbox.schema} allows it, and registers the application.
     * Call it outside any JTA transaction; it can be repeated.
     *
     * @throws org.eeoutbox.OutboxConfigurationException if the tables do not fit
     * @throws org.eeoutbox.OutboxStoreException if the database is unavailable
     */
    void check();

    /**
     * Whether two stores are known to be one set of tables under two names. Does not reach a database.
     *
     * @param other any store
     * @return false if that is not known
     */
    default boolean hasTablesOf(Store other) {
        return equals(other);
    }

    /**
     * Whether the data source supplies a working connection to a database that is not read-only. May block.
     *
     * @return the result of one probe
     */
    boolean isAvailable();

    /**
     * Records the channels that this node's relay has, and logs those that no relay has although their events are overdue.
     *
     * @param served the relay's channels
     * @param validity how long they count as served without another call
     * @return the number of due events on the logged channels
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    default long checkUnserved(Set<String> served, Duration validity) {
        return 0;
    }

    /**
     * Creates the writer of a node's reports, without reaching the database.
     *
     * @return empty if this kind of store keeps none
     */
    default Optional<ReportWriter> newReportWriter() {
        return Optional.empty();
    }

    /**
     * Finds the consumers of which the status says that no node runs them.
     *
     * @return their last reports; none if this store keeps no reports
     * @throws org.eeoutbox.OutboxStoreException if the database fails
     */
    default List<ConsumerReport> missingConsumers() {
        return List.of();
    }
}
