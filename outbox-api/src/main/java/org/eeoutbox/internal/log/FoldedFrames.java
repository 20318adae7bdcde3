package org.eeoutbox.internal.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Shortens the stack traces of a consumer's failure. Each run of the outbox's frames, with the reflection and the proxies
 * between them, becomes one frame that gives their number. The first three stay, since they show where the outbox made its call.
 *
 * <p>The failure itself is changed, because a copy would have another class, by which JSON logs and error trackers name it.
 * Folding it again changes nothing.
 */
@NullMarked
public final class FoldedFrames {

    private static final int KEPT = 3;
    private static final int MAX_EXCEPTIONS = 100;
    private static final Pattern OF_OUTBOX = Pattern.compile(Frames.OUTBOX + "\\..*");

    /** Narrower than {@link Frames#isPlatform}, whose vendors' packages may also hold an application. */
    private static final Pattern PLUMBING = Pattern.compile(
            "(java|jdk|org\\.jboss\\.weld|org\\.apache\\.webbeans|io\\.quarkus\\.arc)\\..*|" + Frames.PROXY);

    private FoldedFrames() {}

    /** Folds the traces of a failure, its causes and its suppressed exceptions. Never throws. */
    public static void foldIn(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> open = new ArrayDeque<>(List.of(failure));
        try {
            while (!open.isEmpty() && seen.size() < MAX_EXCEPTIONS) {
                Throwable each = open.remove();
                if (seen.add(each)) {
                    each.setStackTrace(fold(List.of(each.getStackTrace())));
                    Throwable cause = each.getCause();
                    if (cause != null) {
                        open.add(cause);
                    }
                    Collections.addAll(open, each.getSuppressed());
                }
            }
        } catch (RuntimeException | Error e) {
            // An application's exception may throw from any method.
        }
    }

    private static StackTraceElement[] fold(List<StackTraceElement> frames) {
        List<StackTraceElement> result = new ArrayList<>();
        int ofOutbox = 0;
        int next = 0;
        while (next < frames.size()) {
            StackTraceElement frame = frames.get(next);
            boolean folds = is(OF_OUTBOX, frame) && ++ofOutbox > KEPT;
            int length = folds ? lengthOfRun(frames.subList(next, frames.size())) : 1;
            result.add(length == 1 ? frame : marker(length));
            next += length;
        }
        return result.toArray(StackTraceElement[]::new);
    }

    /** Counts the frames up to the last one of the outbox that only plumbing separates from the first. */
    private static int lengthOfRun(List<StackTraceElement> frames) {
        int length = 1;
        for (int i = 1; i < frames.size(); i++) {
            if (is(OF_OUTBOX, frames.get(i))) {
                length = i + 1;
            } else if (!is(PLUMBING, frames.get(i))) {
                break;
            }
        }
        return length;
    }

    private static StackTraceElement marker(int length) {
        return new StackTraceElement(FoldedFrames.class.getName(), "omitted", length + " frames", -1);
    }

    private static boolean is(Pattern classes, StackTraceElement frame) {
        return classes.matcher(frame.getClassName()).matches();
    }
}
