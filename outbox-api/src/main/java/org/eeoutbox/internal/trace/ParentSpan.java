package org.eeoutbox.internal.trace;

import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The span in which some work runs, as the W3C's headers name it. Whatever instruments that work takes the current span as its
 * parent: a log handler adds its trace id, and a Java agent writes it over the {@code traceparent} of a message that is sent.
 *
 * <p>Until the relay has found the application traced, and has {@linkplain #enable enabled} this class, it only runs the work.
 *
 * @param traceparent null for work that belongs to no trace
 * @param tracestate null if there is none
 */
public record ParentSpan(
        @Nullable String traceparent, @Nullable String tracestate) {

    /** The name of the header that has the trace, the span and whether they are sampled. */
    public static final String TRACEPARENT = "traceparent";

    /** The name of the header that has the vendors' additions. */
    public static final String TRACESTATE = "tracestate";

    private static final ParentSpan NONE = new ParentSpan(null, null);

    private static volatile @Nullable Function<ParentSpan, Runnable> scopes;

    /**
     * Work that may throw.
     *
     * @param <E> its checked exception
     */
    public interface Work<E extends Exception> {
        /**
         * Does the work.
         *
         * @throws E if it fails
         */
        void run() throws E;
    }

    /**
     * Connects this class to OpenTelemetry, which this module does not know.
     *
     * @param enter makes a span the current one, and returns what restores the thread's context; neither may throw
     */
    public static void enable(Function<ParentSpan, Runnable> enter) {
        scopes = enter;
    }

    /**
     * Reads an outgoing message.
     *
     * @param headers its headers
     * @return the span that has created its event
     */
    public static ParentSpan of(Map<String, String> headers) {
        return read(headers::get);
    }

    /**
     * Reads a received event. CloudEvents has extensions with the headers' names.
     *
     * @param event its metadata
     * @return the span that has created or sent it
     */
    public static ParentSpan of(EventMetadata event) {
        return read(name -> event.header(name).or(() -> event.attribute(name)).orElse(null));
    }

    /**
     * Reads any message.
     *
     * @param header gives a header's value by its name, or null
     * @return the span that the headers name
     */
    public static ParentSpan read(Function<String, @Nullable String> header) {
        return scopes != null ? new ParentSpan(header.apply(TRACEPARENT), header.apply(TRACESTATE)) : NONE;
    }

    /**
     * For the outbox's own polls and claims. An agent would otherwise export a trace for each of their statements. The id is new each
     * time, so that a sampler that ignores the parent does not build one endless trace.
     *
     * @return a span that is not sampled, in a trace of its own
     */
    public static ParentSpan unsampled() {
        return scopes != null ? new ParentSpan("00-" + randomId() + randomId() + "-" + randomId() + "-00", null) : NONE;
    }

    private static String randomId() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong() | 1);
    }

    /**
     * Runs work on this thread with this span as the current one, and with nothing else of the thread's context.
     *
     * @param <E> the work's exception
     * @param work runs once, even if OpenTelemetry fails
     * @throws E if the work does
     */
    public <E extends Exception> void run(Work<E> work) throws E {
        Function<ParentSpan, Runnable> enter = scopes;
        if (enter == null) {
            work.run();
            return;
        }
        Runnable exit = enter.apply(this);
        try {
            work.run();
        } finally {
            exit.run();
        }
    }
}
