package org.eeoutbox.internal.payload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.io.Writer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Stops the outbox's own serializers before a huge event fills the heap. The limit belongs to the thread and is no parameter, so that
 * an application's subclass or decorator of {@code serialize} is still called.
 */
@NullMarked
public final class WriteLimit {

    private static final ScopedValue<WriteLimit> CURRENT = ScopedValue.newInstance();

    private final long most;

    /** What had been written when the limit was exceeded. */
    private @Nullable String beginning;

    private WriteLimit(long most) {
        this.most = most;
    }

    /**
     * Runs work whose buffers are limited.
     *
     * @param <T> the work's result
     * @param most the bytes or characters that each buffer takes
     * @param work writes to a {@link #newBytes} or a {@link #newText}
     * @param refusal creates what to throw if one overflows, given its content
     * @return what the work returns
     */
    public static <T> T during(long most, Supplier<T> work, Function<String, RuntimeException> refusal) {
        WriteLimit limit = new WriteLimit(most);
        try {
            T result = ScopedValue.where(CURRENT, limit).call(work::get);
            limit.throwIfExceeded(refusal);
            return result;
        } catch (RuntimeException e) {
            // Libraries wrap a buffer's exception, or replace it when they close their generator.
            limit.throwIfExceeded(refusal);
            throw e;
        }
    }

    private void throwIfExceeded(Function<String, RuntimeException> refusal) {
        if (beginning != null) {
            throw refusal.apply(beginning);
        }
    }

    /**
     * Creates a buffer of bytes.
     *
     * @return one that has no limit outside {@link #during}
     */
    public static ByteArrayOutputStream newBytes() {
        return CURRENT.isBound() ? CURRENT.get().new Bytes() : new ByteArrayOutputStream();
    }

    /**
     * Creates a buffer of characters.
     *
     * @return one whose {@code toString} has its content, and that has no limit outside {@link #during}
     */
    public static Writer newText() {
        return CURRENT.isBound() ? CURRENT.get().new Text() : new StringWriter();
    }

    private void check(long size, Object buffer) {
        if (beginning == null && size > most) {
            beginning = buffer.toString();
        }
        if (beginning != null) {
            throw new IllegalStateException("The payload has more than " + most + " bytes.");
        }
    }

    private final class Bytes extends ByteArrayOutputStream {
        @Override
        public synchronized void write(int value) {
            check(count + 1L, this);
            super.write(value);
        }

        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            check((long) count + length, this);
            super.write(bytes, offset, length);
        }

        @Override
        public synchronized String toString() {
            return toString(ISO_8859_1);
        }
    }

    private final class Text extends Writer {
        private final StringBuilder text = new StringBuilder();

        @Override
        public void write(char[] characters, int offset, int length) {
            check((long) text.length() + length, this);
            text.append(characters, offset, length);
        }

        /** The inherited method would first copy the string. */
        @Override
        public void write(String string, int offset, int length) {
            check((long) text.length() + length, this);
            text.append(string, offset, offset + length);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
