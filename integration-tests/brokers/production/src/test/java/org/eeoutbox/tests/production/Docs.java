package org.eeoutbox.tests.production;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads the settings that the manual gives its users. */
final class Docs {
    private Docs() {}

    /** The first block of a language below a heading. */
    static String block(String page, String heading, String language) throws IOException {
        return Pattern.compile("(?ms)^#+ " + Pattern.quote(heading) + "$.*?^```" + language + "\n(.*?)^```")
                .matcher(Files.readString(Path.of("../../../docs", page)))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }
}
