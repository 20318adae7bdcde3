package org.eeoutbox.internal.report;

import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What one run of a node knows and the events' tables do not.
 *
 * @param id new for each run
 * @param name the process and its host, such as {@code 4711@shop-1}
 * @param destinations for each relayed channel, {@code local} or the kind of broker with its topic or queue. Addresses are left
 *     out, since they may have credentials and may differ between sound nodes
 * @param consumers in a fixed order
 * @param failures for each channel whose broker is unavailable, the last failure of a send
 */
public record NodeReport(
        UUID id,
        String name,
        Map<String, String> destinations,
        List<ConsumerReport> consumers,
        Map<String, FailureSummary> failures) {}
