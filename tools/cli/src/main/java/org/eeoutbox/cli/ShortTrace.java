package org.eeoutbox.cli;

import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.log.Frames;
import org.jspecify.annotations.NullMarked;

/** Reduces a stored stack trace to its root cause and the application's frames. */
@NullMarked
final class ShortTrace {

    private static final String CAUSE = "Caused by: ";
    private static final String FRAME = "\tat ";
    private static final int INNERMOST = 3;
    private static final int OUTERMOST = 2;

    private ShortTrace() {}

    /** Leaves the root cause out if the error, which is printed above the trace, has it. */
    static String of(String trace, String error) {
        List<String> lines = trace.lines().toList();
        int root = 0;
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).startsWith(CAUSE)) {
                root = i;
            }
        }
        List<String> shown = new ArrayList<>();
        if (!lines.isEmpty() && !error.contains(lines.get(root).replaceFirst("^" + CAUSE, ""))) {
            shown.add(lines.get(root));
        }
        shown.addAll(bothEnds(frames(lines, root)));
        return String.join("\n", shown);
    }

    /** A root cause from another thread has none of the application's frames, but a wrapper may. A broker's error has none at all. */
    private static List<String> frames(List<String> lines, int root) {
        List<String> rootFirst = new ArrayList<>(lines.subList(root, lines.size()));
        rootFirst.addAll(lines.subList(0, root));
        rootFirst.removeIf(line -> !line.startsWith(FRAME));
        List<String> own = rootFirst.stream()
                .filter(line -> !Frames.isPlatform(line.substring(FRAME.length())))
                .distinct()
                .map(String::strip)
                .toList();
        return own.isEmpty()
                ? rootFirst.stream().limit(INNERMOST).map(String::strip).toList()
                : own;
    }

    /** A library's frames count as the application's, and must not displace the consumer's method at the outer end. */
    private static List<String> bothEnds(List<String> frames) {
        int omitted = frames.size() - INNERMOST - OUTERMOST;
        if (omitted <= 1) {
            return frames;
        }
        List<String> ends = new ArrayList<>(frames.subList(0, INNERMOST));
        ends.add("... " + omitted + " more");
        ends.addAll(frames.subList(INNERMOST + omitted, frames.size()));
        return ends;
    }
}
