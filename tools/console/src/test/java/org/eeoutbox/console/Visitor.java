package org.eeoutbox.console;

import java.net.URI;
import org.jspecify.annotations.NullMarked;

/** What a person does with one tab of a browser. */
@NullMarked
interface Visitor extends AutoCloseable {

    void open(URI page);

    void reload();

    /** Follows the link or presses the button with this text. */
    void activate(String text);

    void type(String field, String text);

    /** Ticks the checkbox with this label. */
    void select(String label);

    String text(String selector);

    /** Deletes all cookies but the one with this name. */
    void keepOnlyCookie(String name);

    @Override
    void close();
}
