package org.eeoutbox.internal.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Handles the no-break spaces and zero-width characters of settings that were pasted from a web page. */
public final class InvisibleCharacters {

    private static final String INVISIBLE = "[\\p{Z}\\p{Cf}&&[^ ]]";
    private static final String BLANK = "[\\s\\p{Z}\\p{Cf}]";
    private static final String OUR_KEY =
            "(?:%[^.]*\\.)?(?:outbox\\.|mp\\.messaging\\.|mp\\.config\\.profile)[^=:\\s\\p{Z}\\p{Cf}]*+";

    private static final Pattern ANYWHERE = Pattern.compile(INVISIBLE);
    private static final Pattern AT_AN_END = Pattern.compile("^" + INVISIBLE + "|" + INVISIBLE + "$");
    private static final Pattern OUTER_BLANKS = Pattern.compile("^" + BLANK + "+|(?<!\\\\)" + BLANK + "+$");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(" + BLANK + "*(" + OUR_KEY + ")" + BLANK + "*)[=:](.*)");

    private InvisibleCharacters() {}

    /**
     * Reports the keys that are not read, and the values that a connector gets with such a character. Those are not
     * changed, since a group or a queue may already have that name.
     *
     * @param keys of the application's configuration
     * @return a message for each, without the value
     */
    public static List<String> warnings(ConfigKeys keys) {
        List<String> warnings = new ArrayList<>();
        for (String name : keys.names()) {
            String meant = intendedKey(name);
            if (isDamaged(name)) {
                warnings.add(
                        "The configuration key '" + meant + "' has no effect, because it is written with the character "
                                + code(name.replace(meant, "")) + ", which may be invisible. Type the line again.");
            } else if (name.startsWith("mp.messaging.")) {
                keys.raw(name)
                        .flatMap(value ->
                                AT_AN_END.matcher(value.strip()).results().findFirst())
                        .ifPresent(found -> warnings.add("The value of '" + name
                                + "' begins or ends with the invisible character " + code(found.group())
                                + ". Remove it, unless the broker has the value with it."));
            }
        }
        return warnings;
    }

    /**
     * Removes all but ASCII from both ends of one of the outbox's keys. A server that reads UTF-8 as Latin-1 lists
     * several other characters for each invisible one.
     */
    static String intendedKey(String listed) {
        int start = 0;
        int end = listed.length();
        while (start < end && listed.charAt(start) > '~') {
            start++;
        }
        while (start < end && listed.charAt(end - 1) > '~') {
            end--;
        }
        String key = listed.substring(start, end);
        return key.length() < listed.length() && key.matches(OUR_KEY) ? key : listed;
    }

    /**
     * Tests a key. One that merely ends in a letter outside ASCII, such as a header's name, is intact.
     *
     * @param listed a name that the configuration lists
     * @return whether it is one of the outbox's, with stray characters around it
     */
    public static boolean isDamaged(String listed) {
        String meant = intendedKey(listed);
        return !listed.startsWith(meant)
                || ANYWHERE.matcher(listed.substring(meant.length())).find();
    }

    /** Cleans a number, a quantity or a keyword. U+FFFD is what a Latin-1 no-break space becomes in UTF-8. */
    static String withPlainSpaces(String value) {
        // After a key and a plain space, a no-break space makes the separator a part of the value.
        return value.replace('\uFFFD', ' ')
                .replaceFirst("^" + BLANK + "*[=:]", "")
                .replaceAll("\\p{Cf}", "")
                .replaceAll("\\p{Z}", " ")
                .strip();
    }

    /** Cleans those lines of a properties file in which one of the outbox's keys would not be read. */
    static String repair(String properties) {
        StringBuilder repaired = new StringBuilder();
        boolean continuation = false;
        boolean damaged = false;
        for (String line : properties.lines().toList()) {
            String clean = line;
            if (!continuation) {
                Matcher parts = ASSIGNMENT.matcher(line);
                damaged = parts.matches() && ANYWHERE.matcher(parts.group(1)).find();
                if (damaged) {
                    clean = parts.group(2) + "=" + strip(parts.group(3));
                }
            } else if (damaged) {
                clean = strip(line);
            }
            boolean comment = !continuation && line.matches("(?s)\\s*[#!].*");
            continuation = !comment && clean.replace("\\\\", "").endsWith("\\");
            repaired.append(clean).append('\n');
        }
        return repaired.toString();
    }

    private static String strip(String value) {
        return OUTER_BLANKS.matcher(value).replaceAll("");
    }

    private static String code(String characters) {
        return String.format(Locale.ROOT, "U+%04X", characters.codePointAt(0));
    }
}
