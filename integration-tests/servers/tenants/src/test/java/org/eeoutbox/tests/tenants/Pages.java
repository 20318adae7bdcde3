package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The manual's pages on tenants. */
final class Pages {

    private Pages() {}

    static List<String> blocks(String page, String language) {
        try {
            return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                    .matcher(Files.readString(Path.of("../../../docs", page)))
                    .results()
                    .map(block -> block.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
