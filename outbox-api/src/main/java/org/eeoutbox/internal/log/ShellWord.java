package org.eeoutbox.internal.log;

import org.jspecify.annotations.NullMarked;

/** Puts users' text into the commands that messages print. */
@NullMarked
public final class ShellWord {

    private ShellWord() {}

    /**
     * Quotes a text where that is needed.
     *
     * @param text any text
     * @return what a POSIX shell reads as one word with exactly that text
     */
    public static String of(String text) {
        return text.matches("[\\w.:/-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
