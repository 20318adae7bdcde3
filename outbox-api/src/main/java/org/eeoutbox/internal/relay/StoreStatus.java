package org.eeoutbox.internal.relay;

import java.util.Map;
import java.util.Optional;
import org.eeoutbox.spi.Backlog.Standing;
import org.jspecify.annotations.NullMarked;

/**
 * A listed store, as this node last saw it.
 *
 * @param name its key in {@link org.eeoutbox.spi.Tenants#stores}, which is the application's text
 * @param state whether it can be used
 * @param problem why not, for an operator; present exactly if the state {@linkplain State#isFailing is failing}
 * @param backlog by channel; empty if it could not be read, or if this node does not relay
 */
@NullMarked
public record StoreStatus(String name, State state, Optional<String> problem, Map<String, Standing> backlog) {

    /** Whether a store can be used. */
    public enum State {
        /** Its first check has not ended yet. */
        STARTING,
        /** It works. */
        AVAILABLE,
        /** Its database fails, or does not respond. */
        UNAVAILABLE,
        /** Its tables are missing or outdated, or do not fit the settings. */
        MISCONFIGURED;

        /**
         * Tells the states that need an operator's attention.
         *
         * @return whether the store's events stay unpublished
         */
        public boolean isFailing() {
            return this == UNAVAILABLE || this == MISCONFIGURED;
        }
    }
}
