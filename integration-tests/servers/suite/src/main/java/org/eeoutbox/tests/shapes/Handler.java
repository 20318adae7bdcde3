package org.eeoutbox.tests.shapes;

import org.jspecify.annotations.NullMarked;

/** An application's own interface for consumers. */
@NullMarked
public interface Handler<T> {

    /** Handles one event. */
    void on(T event);
}
