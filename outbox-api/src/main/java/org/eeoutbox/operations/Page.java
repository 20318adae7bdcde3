package org.eeoutbox.operations;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * One page of a list.
 *
 * @param <T> the type of the items
 * @param items unmodifiable
 * @param next an opaque cursor for the next page; empty on the last page
 */
@NullMarked
public record Page<T>(List<T> items, Optional<String> next) {

    /**
     * Copies the list.
     *
     * @param items any list
     * @param next the cursor
     */
    public Page {
        items = List.copyOf(items);
    }
}
