package org.eeoutbox.internal.relay;

import org.jspecify.annotations.NullMarked;

/** A store whose polls notice when the database's planner has outdated statistics of its tables. Thread-safe. */
@NullMarked
public interface TableAnalysis {

    /** Whether the last poll has left work for {@link #analyze}. Does not reach the database. */
    boolean isAnalysisDue();

    /**
     * Updates the statistics, on one connection at a time. This can take seconds, so call it on a thread that neither polls nor
     * claims. It ends early if that thread is interrupted. A failure is not thrown, since the store works without it.
     */
    void analyze();
}
