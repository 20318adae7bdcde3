package org.eeoutbox.console;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.Sequences;
import org.eeoutbox.operations.ListedEvent;
import org.eeoutbox.operations.Page;

/** Explains a sequence such as 1000000000000001 on the pages that show one. */
final class SequenceNote {

    private SequenceNote() {}

    static Optional<String> of(Record result) {
        return Sequences.explain(sequences(result));
    }

    private static Stream<OptionalLong> sequences(Record result) {
        if (result instanceof Queries.Details details) {
            return Stream.of(details.eventSequence());
        } else if (result instanceof Page<?> page) {
            return page.items().stream()
                    .map(item -> item instanceof ListedEvent event ? event.eventSequence() : OptionalLong.empty());
        }
        return Stream.empty();
    }
}
