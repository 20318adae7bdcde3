package org.eeoutbox.spi.broker;

/**
 * The nack of an event that a pipelining connector gave up only because another event failed. The relay sends it again,
 * and blames neither the event nor the channel.
 */
public final class SendAbortedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates one without a stack trace, since one failure can abort thousands of sends. */
    public SendAbortedException() {
        super("The send was aborted because another event failed.", null, false, false);
    }
}
