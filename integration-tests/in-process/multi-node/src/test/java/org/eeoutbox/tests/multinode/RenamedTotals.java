package org.eeoutbox.tests.multinode;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;

/** Loads {@link Totals} again, with {@code @Idempotent("totals-2")}. */
final class RenamedTotals extends ClassLoader {

    private RenamedTotals() {
        super(Totals.class.getClassLoader());
    }

    static Class<?> load() throws IOException {
        try (InputStream file = Totals.class.getResourceAsStream("Totals.class")) {
            byte[] bytes = new String(file.readAllBytes(), ISO_8859_1)
                    .replace(constant("totals"), constant("totals-2"))
                    .getBytes(ISO_8859_1);
            return new RenamedTotals().defineClass(Totals.class.getName(), bytes, 0, bytes.length);
        }
    }

    /** Hides the proxies of the original class, which have the same names. */
    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(Totals.class.getName()) && findLoadedClass(name) == null) {
            throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
    }

    /** A short string as the constant pool has it, after its length. */
    private static String constant(String text) {
        return "\0" + (char) text.length() + text;
    }
}
