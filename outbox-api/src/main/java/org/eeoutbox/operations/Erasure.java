package org.eeoutbox.operations;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The result of an erasure. A dry run reports what would happen.
 *
 * @param done whether data was found and none of it remains
 * @param explanation what was done, or why data remains and what to do about it
 * @param rows the number of rows per table, by its default name, without zeros. Rows of {@code outbox_audit} are redacted
 *     and all others deleted. {@code outbox_waiting.error} and {@code outbox_quarantine.error} count other aggregates' events
 *     whose error is redacted. After a refusal, these are the rows that were found.
 */
@NullMarked
public record Erasure(boolean done, String explanation, Map<String, Long> rows) {

    /**
     * Copies the counts into an unmodifiable map, sorted by table.
     *
     * @param done whether data was found and none of it remains
     * @param explanation what was done, or why data remains
     * @param rows the number of rows per table
     */
    public Erasure {
        rows = Collections.unmodifiableMap(new TreeMap<>(rows));
    }
}
