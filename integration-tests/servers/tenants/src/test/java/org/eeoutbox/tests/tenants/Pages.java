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
        return blocksIn(read(page), language);
    }

    /** The blocks between a heading, given without its hash signs, and the next heading. */
    static List<String> blocks(String page, String heading, String language) {
        String section = Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$(.*?)(^#+ |\\z)")
                .matcher(read(page))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        return blocksIn(section, language);
    }

    private static List<String> blocksIn(String markdown, String language) {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                .matcher(markdown)
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    private static String read(String page) {
        try {
            return Files.readString(Path.of("../../../docs", page));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
