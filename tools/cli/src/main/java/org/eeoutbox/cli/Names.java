package org.eeoutbox.cli;

import java.util.Locale;

/** How values are written in every format. */
final class Names {

    private Names() {}

    static String of(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
