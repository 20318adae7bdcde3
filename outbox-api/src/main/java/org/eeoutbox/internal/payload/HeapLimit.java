package org.eeoutbox.internal.payload;

import java.util.Locale;

/** The largest payloads that a node handles. Each is a share of the heap, since the work needs several copies of the payload. */
public enum HeapLimit {
    /** Passing it on as bytes or text: the broker's client, the outbox and the consumer each have a copy. */
    RECEIVE("receives", 3),
    /** Parking it. The relay then reads the copy, which PostgreSQL sends as text of twice the size. */
    PARK("parks", 8),
    /** Parsing it: its text, the parser's buffers and the result. */
    PARSE("parses", 16);

    private static final long HEAP = Runtime.getRuntime().maxMemory();

    private final String verb;
    private final int copies;

    HeapLimit(String verb, int copies) {
        this.verb = verb;
        this.copies = copies;
    }

    /** {@return the limit in bytes} */
    public long bytes() {
        return HEAP / copies;
    }

    /**
     * Checks a payload.
     *
     * @param payload any bytes
     * @throws MessageTooLargeException if they exceed the limit
     */
    public void check(byte[] payload) {
        if (payload.length > bytes()) {
            throw new MessageTooLargeException(
                    "The payload has " + megabytes(payload.length) + ", and this node " + verb + " up to "
                            + megabytes(bytes()) + ", which is 1/" + copies + " of its heap. Raise -Xmx above "
                            + megabytes((long) payload.length * copies) + ".",
                    null);
        }
    }

    /**
     * Explains a lack of memory while a message was received or handled.
     *
     * @param failure what the JVM or the broker's client has thrown
     * @return an exception whose message names the heap's size and the fix
     */
    public static MessageTooLargeException exceeded(Throwable failure) {
        return new MessageTooLargeException(
                "A message does not fit into this node's heap of " + megabytes(HEAP) + ". Raise -Xmx.", failure);
    }

    private static String megabytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f MB", bytes / 1e6);
    }
}
