package org.eeoutbox.internal.operations;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.eeoutbox.operations.ChannelStatus;
import org.eeoutbox.operations.EventInfo;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.Overview;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Overview} with each row's diagnosis, for the console and outboxctl.
 *
 * @param at when it was read, by the database's clock
 * @param rows by name
 * @param nodes those that run first
 * @param notices what may need attention, although it changes no row's state
 */
public record DiagnosedOverview(Instant at, List<Row> rows, List<NodeSummary> nodes, List<String> notices) {

    /** Implemented by the outbox's own {@link OutboxInspection}. */
    public interface Source {
        /**
         * Reads the overview.
         *
         * @param busiest for each local channel, the consumer that takes the most time on the caller's node
         * @return with the diagnoses
         */
        DiagnosedOverview diagnose(Map<String, String> busiest);
    }

    /**
     * A channel, or one consumer's parked events.
     *
     * @param status its reason words the cause and the next step
     * @param shownState the state for people: {@code degraded} for a channel whose consumer needs attention, {@code unknown} for a
     *     broker's consumer without evidence, {@code unserved} for one that no node runs, and otherwise that of the status
     * @param onlyReported whether the state would be OK but for the nodes' reports
     * @param cause the cause's code, such as {@code calls-hang}
     * @param event the stored event that shows the cause, if there is one
     * @param suggestions commands for the next steps
     * @param failing the events that keep failing, even if the row has a more urgent cause
     */
    public record Row(
            ChannelStatus status,
            String shownState,
            boolean onlyReported,
            String cause,
            @Nullable EventInfo event,
            List<Suggestion> suggestions,
            @Nullable Failing failing) {}

    /**
     * An outboxctl command that shows or previews something, and so changes nothing.
     *
     * @param when such as "once the cause is fixed"; null if the command concerns the row's event
     * @param command quoted for a shell
     */
    public record Suggestion(@Nullable String when, String command) {}

    /**
     * Events that have failed repeatedly, and are not quarantined yet.
     *
     * @param events how many there are
     * @param id the stored event with the most attempts
     * @param attempts those of that event
     */
    public record Failing(long events, UUID id, int attempts) {}

    /**
     * Reads the overview.
     *
     * @param inspection any implementation
     * @param busiest as for {@link Source#diagnose}; empty outside a node
     * @return with the cause {@code unknown} in each row if the application has replaced the outbox's inspection
     */
    public static DiagnosedOverview read(OutboxInspection inspection, Map<String, String> busiest) {
        if (inspection instanceof Source source) {
            return source.diagnose(busiest);
        }
        Overview overview = inspection.overview();
        return new DiagnosedOverview(
                overview.at(),
                overview.channels().stream()
                        .map(status -> new Row(
                                status,
                                status.state().name().toLowerCase(Locale.ROOT),
                                false,
                                "unknown",
                                null,
                                List.of(),
                                null))
                        .toList(),
                List.of(),
                List.of());
    }

    /**
     * Drops the diagnoses.
     *
     * @return what the public API offers
     */
    public Overview toOverview() {
        return new Overview(at, rows.stream().map(Row::status).toList());
    }
}
