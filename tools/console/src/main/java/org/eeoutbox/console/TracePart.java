package org.eeoutbox.console;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.log.Frames;

/** Consecutive lines of a stack trace, which a page either shows or folds. */
record TracePart(boolean folded, int lines, String text) {

    private static final String FRAME = "\tat ";

    /** Splits a stored trace, so that its messages and the application's frames are shown. */
    static List<TracePart> split(String trace) {
        List<String> lines = trace.lines().toList();
        List<TracePart> parts = new ArrayList<>();
        int start = 0;
        for (int end = 1; end <= lines.size(); end++) {
            boolean folded = isFolded(lines.get(end - 1));
            if (end == lines.size() || isFolded(lines.get(end)) != folded) {
                parts.add(new TracePart(folded, end - start, String.join("\n", lines.subList(start, end))));
                start = end;
            }
        }
        return parts;
    }

    /** No line of a message begins with a tab. */
    private static boolean isFolded(String line) {
        return line.startsWith(FRAME)
                ? Frames.isPlatform(line.substring(FRAME.length()))
                : line.matches("\t\\.\\.\\. \\d+ more");
    }
}
