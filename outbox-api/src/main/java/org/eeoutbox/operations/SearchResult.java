package org.eeoutbox.operations;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a text names in one store. Immutable; later releases may add methods. */
@NullMarked
public interface SearchResult {

    /**
     * Lists the aggregates that have the text as their id.
     *
     * @return one for each aggregate type, sorted
     */
    List<AggregateRef> aggregates();

    /**
     * Lists the events that have the text as their id, or as the id of a parked copy.
     *
     * @return usually one or none; several if producers have used the same id
     */
    List<EventView> events();

    /**
     * Says what could not be searched.
     *
     * @return sentences for an operator; usually none
     */
    List<String> notes();
}
