package org.eeoutbox.internal.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Puts users' text into the commands that messages print. */
@NullMarked
public final class ShellWord {

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+:,./-][\\w@%+:,./=-]*");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}]");

    private ShellWord() {}

    /**
     * Quotes a text where that is needed.
     *
     * @param text any text
     * @return what a POSIX shell reads as one word with exactly that text
     */
    public static String of(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    /**
     * Writes control characters as escapes, since a terminal would obey them.
     *
     * @param command words that {@link #of} has quoted
     * @return the same command for a shell that knows {@code $'...'}, such as bash or zsh
     */
    public static String printable(String command) {
        HexFormat hex = HexFormat.of().withPrefix("\\x");
        return CONTROL.matcher(command)
                .replaceAll(match -> Matcher.quoteReplacement(
                        "'$'" + hex.formatHex(match.group().getBytes(UTF_8)) + "''"));
    }
}
