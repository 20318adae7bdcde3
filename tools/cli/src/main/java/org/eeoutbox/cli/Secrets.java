package org.eeoutbox.cli;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Removes passwords from the messages of picocli and the drivers, which quote their input. */
@NullMarked
final class Secrets {

    private static final Pattern PASSWORD = Pattern.compile("(?i)password=([^&;]+)|//[^:/]*:(.+)@");
    private static final Pattern CONNECTION = Pattern.compile("(?is).*(://|jdbc:|password=|:.*@).*");
    private static final Pattern ANY_SECRET =
            Pattern.compile("(?is)(pass|pwd|secret|token|credential)\\w*\\s*=|//.*:.*@");
    private static final String MASK = "***";

    private Secrets() {}

    /** Whether a URL may contain a password or a token. */
    static boolean mayBeIn(String url) {
        return ANY_SECRET.matcher(url).find();
    }

    /** Hides URLs, and a value that was passed to {@code --password} by mistake. */
    static String hideArguments(String message, List<String> arguments) {
        String hidden = message;
        String previous = "";
        for (String argument : arguments) {
            String value = argument.replaceFirst("^-[\\w-]+=", "");
            if (CONNECTION.matcher(argument).matches()
                    || (previous.equalsIgnoreCase("--password") && !argument.startsWith("--"))) {
                hidden = hidden.replace("'" + value + "'", "'" + MASK + "'")
                        .replace("=" + value + "'", "=" + MASK + "'");
            }
            previous = argument;
        }
        return hidden;
    }

    /** A driver may quote the whole URL, or just the part that it cannot parse. */
    static String hideUrl(String message, String url) {
        String hidden = message.replace(url, "<URL>");
        Matcher password = PASSWORD.matcher(url);
        while (password.find()) {
            hidden = hidden.replace(requireNonNull(password.group(password.group(1) == null ? 2 : 1)), MASK);
        }
        return hidden;
    }
}
