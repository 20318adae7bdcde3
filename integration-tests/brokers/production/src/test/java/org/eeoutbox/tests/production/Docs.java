package org.eeoutbox.tests.production;

import org.eeoutbox.lab.Markdown;

/** Reads the settings that the manual gives its users. */
final class Docs {
    private Docs() {}

    /** The first block of a language below a heading. */
    static String block(String page, String heading, String language) {
        return Markdown.page("docs/" + page).section(heading).code(language).get(0);
    }
}
