package org.eeoutbox.relay.engine;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The sends of one aggregate that are in flight together. It releases their results in sequence, so that only an acked
 * prefix is ever settled, whatever order the connector reports them in. Confined to one worker.
 */
@NullMarked
final class Pipeline {

    private final Queue<Send> unresolved = new ArrayDeque<>();
    private final Set<Send> early = new HashSet<>();

    private Pipeline() {}

    /**
     * Adds the first sends of a chain to a list, and joins them in a pipeline if there are several. Those beyond the byte
     * limit stay the successors of the last one.
     */
    static void unroll(Send head, long maxBytes, List<Send> into) {
        Send last = head;
        long bytes = head.bytes;
        while (last.successor != null && bytes + last.successor.bytes <= maxBytes) {
            last = last.successor;
            bytes += last.bytes;
        }
        into.add(head);
        if (last.equals(head)) {
            return;
        }
        Pipeline pipeline = new Pipeline();
        pipeline.join(head);
        for (Send send = head; !send.equals(last); ) {
            Send next = send.successor;
            send.successor = null;
            pipeline.join(next);
            into.add(next);
            send = next;
        }
    }

    private void join(Send send) {
        unresolved.add(send);
        send.pipeline = this;
    }

    /** Keeps a result that has overtaken its predecessor's, and returns whether it did. */
    boolean defers(Send send) {
        return !send.equals(unresolved.peek()) && early.add(send);
    }

    /** The first send is acked. Returns the next one if its result was deferred. */
    @Nullable
    Send advance() {
        unresolved.remove();
        Send next = unresolved.peek();
        return !early.isEmpty() && early.remove(next) ? next : null;
    }

    /** The first send has failed. Returns the others, whose results no longer count. */
    List<Send> stop() {
        List<Send> rest = unresolved.stream().skip(1).toList();
        unresolved.clear();
        early.clear();
        return rest;
    }
}
