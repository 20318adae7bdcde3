package org.eeoutbox.jpa.operations;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.eeoutbox.ReceivedEvent.Position;
import org.eeoutbox.jpa.store.copies.SkippedCopies;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the audit records of a parked copy that is skipped or discarded, for {@link SkippedCopies}.
 *
 * @param sequence its number among its aggregate's copies; empty if it is unordered
 * @param origin where its producer has placed the event; empty if nowhere
 */
@NullMarked
record SkippedCopy(OptionalLong sequence, Optional<Position> origin) {

    static final String COLUMNS = "copy_sequence, origin_source, origin_sequence";

    List<@Nullable Object> values() {
        return Arrays.asList(
                sequence.isPresent() ? sequence.getAsLong() : null,
                origin.map(SkippedCopies::source).orElse(null),
                origin.map(Position::sequence).orElse(null));
    }
}
