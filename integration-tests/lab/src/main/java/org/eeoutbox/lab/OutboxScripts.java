package org.eeoutbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Finds the DDL scripts of outbox-jpa on the class path. */
@NullMarked
public final class OutboxScripts {

    private OutboxScripts() {}

    /** The text of each version's script for a database such as {@code postgresql}, oldest first. */
    public static List<String> of(String database) {
        List<String> scripts = new ArrayList<>();
        while (true) {
            String name = "/META-INF/outbox/ddl/" + database + "/v" + (scripts.size() + 1) + ".sql";
            try (InputStream in = OutboxScripts.class.getResourceAsStream(name)) {
                if (in != null) {
                    scripts.add(new String(in.readAllBytes(), UTF_8));
                } else if (scripts.isEmpty()) {
                    throw new IllegalStateException(name + " is not on the class path; add outbox-jpa");
                } else {
                    return scripts;
                }
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot read " + name, e);
            }
        }
    }
}
