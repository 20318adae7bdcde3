package org.eeoutbox.relay.engine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.eeoutbox.internal.log.Frames;
import org.jspecify.annotations.NullMarked;

/**
 * Prints a failure and its causes for the store, in bounded space. Servers put hundreds of frames around the application's,
 * so cutting the end would lose what matters. Instead each exception keeps its first frames, then the application's, and others
 * as long as there is room; the root cause has half of all the room.
 *
 * <p>This is a stored format: a line that begins with a tab has no message in it, and an erasure leaves it alone.
 */
@NullMarked
public final class StackTrace {

    private static final int MAX_LENGTH = 16_000;
    private static final int MAX_MESSAGE = 1_000;
    private static final int MAX_CHAIN = 1_000;
    private static final int MAX_FRAME = 400;
    private static final int FIRST_FRAMES = 3;

    /** Of a longer chain, the outermost exceptions and the innermost are printed, half of this number each. */
    private static final int MAX_PRINTED = 8;

    /** The room for a line that says how many frames are left out. */
    private static final int GAP = 25;

    private StackTrace() {}

    static String of(Throwable failure) {
        return print(failure, MAX_LENGTH, FailureText::text);
    }

    /** With classes and frames only, for a place that an erasure does not redact. */
    public static String withoutMessages(Throwable failure, int length) {
        return print(
                failure,
                length,
                each -> RedactedException.original(each).getClass().getName());
    }

    private static String print(Throwable failure, int length, Function<Throwable, String> title) {
        List<Throwable> chain = chain(failure);
        int omitted = Math.max(0, chain.size() - MAX_PRINTED);
        if (omitted > 0) {
            chain.subList(MAX_PRINTED / 2, MAX_PRINTED / 2 + omitted).clear();
        }
        StringBuilder text = new StringBuilder();
        List<String> enclosing = List.of();
        for (int i = 0; i < chain.size(); i++) {
            if (omitted > 0 && i == MAX_PRINTED / 2) {
                text.append("\t... ").append(omitted).append(" more causes\n");
            }
            int wrappers = chain.size() - 1 - i;
            int room = wrappers == 0 ? length - text.length() : (length / 2 - text.length()) / wrappers;
            String heading = (i == 0 ? "" : "Caused by: ") + heading(title.apply(chain.get(i)), room / 2) + '\n';
            enclosing = appendFrames(text.append(heading), chain.get(i), room - heading.length(), enclosing);
        }
        return text.toString().stripTrailing();
    }

    /** Lists a failure and its causes. Stops at a cycle, or when {@code getCause()} throws. */
    private static List<Throwable> chain(Throwable failure) {
        List<Throwable> chain = new ArrayList<>();
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        try {
            for (Throwable each = failure;
                    each != null && chain.size() < MAX_CHAIN && seen.add(each);
                    each = each.getCause()) {
                chain.add(each);
            }
        } catch (RuntimeException | Error e) {
            // An application's exception may throw from any method.
        }
        return chain;
    }

    private static String heading(String title, int room) {
        String indented = title.substring(0, Math.min(title.length(), MAX_MESSAGE))
                .stripLeading()
                .replaceAll("\\R", "\n  ");
        return indented.length() <= room && title.length() <= MAX_MESSAGE
                ? indented
                : indented.substring(0, Math.max(0, Math.min(indented.length(), room - 3))) + "...";
    }

    /** Returns the frames that it has printed. Those that the enclosing exception shows are the first to be left out. */
    private static List<String> appendFrames(StringBuilder text, Throwable failure, int room, List<String> enclosing) {
        List<StackTraceElement> frames = frames(failure);
        List<String> lines = frames.stream().map(StackTrace::line).toList();
        boolean[] chosen = new boolean[frames.size()];
        int left = room - GAP;
        for (int i : byImportance(frames, lines, enclosing)) {
            boolean followsChosen = i == 0 || chosen[i - 1];
            int needed = lines.get(i).length() + (followsChosen ? 0 : GAP);
            if (needed > left) {
                break;
            }
            chosen[i] = true;
            left -= needed;
        }
        List<String> printed = new ArrayList<>();
        int skipped = 0;
        for (int i = 0; i <= lines.size(); i++) {
            if (i < lines.size() && !chosen[i]) {
                skipped++;
                continue;
            }
            text.append(skipped == 0 ? "" : "\t... " + skipped + " more\n");
            skipped = 0;
            if (i < lines.size()) {
                text.append(lines.get(i));
                printed.add(lines.get(i));
            }
        }
        return printed;
    }

    /** A recursion repeats its frames, which must not displace those of its callers. */
    private static int[] byImportance(List<StackTraceElement> frames, List<String> lines, List<String> enclosing) {
        Set<String> seen = new HashSet<>();
        IntStream own = IntStream.range(0, frames.size())
                .filter(i -> !Frames.isPlatform(frames.get(i).getClassName()) && seen.add(lines.get(i)));
        IntStream others = IntStream.range(0, frames.size()).filter(i -> !enclosing.contains(lines.get(i)));
        return IntStream.concat(
                        IntStream.concat(IntStream.range(0, Math.min(FIRST_FRAMES, frames.size())), own), others)
                .distinct()
                .toArray();
    }

    private static List<StackTraceElement> frames(Throwable failure) {
        try {
            return List.of(failure.getStackTrace());
        } catch (RuntimeException | Error e) {
            return List.of();
        }
    }

    /** Without class loaders and modules, whose names can be longer than the rest. */
    private static String line(StackTraceElement frame) {
        String file = frame.getFileName() == null ? "Unknown Source" : frame.getFileName();
        String line = frame.getClassName()
                + '.'
                + frame.getMethodName()
                + '('
                + file
                + (frame.getLineNumber() >= 0 ? ":" + frame.getLineNumber() : "")
                + ')';
        return "\tat " + line.substring(0, Math.min(line.length(), MAX_FRAME)) + '\n';
    }
}
