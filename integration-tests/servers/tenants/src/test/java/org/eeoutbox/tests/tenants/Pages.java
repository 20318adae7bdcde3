package org.eeoutbox.tests.tenants;

import java.util.List;
import org.eeoutbox.lab.Markdown;

/** The manual's pages on tenants. */
final class Pages {

    private Pages() {}

    static List<String> blocks(String page, String language) {
        return Markdown.page("docs/" + page).code(language);
    }

    /** The blocks between a heading, given without its hash signs, and the next heading. */
    static List<String> blocks(String page, String heading, String language) {
        return Markdown.page("docs/" + page).section(heading).code(language);
    }
}
