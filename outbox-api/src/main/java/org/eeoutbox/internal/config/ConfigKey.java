package org.eeoutbox.internal.config;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A key or an environment variable as the user has written it, or a part of one. This is the only class that maps between
 * the two notations (MicroProfile Config 3.1, section 5.3.2): its methods take keys, and compare in this one's notation.
 *
 * @param text as it is written
 * @param isVariable whether case and punctuation are lost
 */
public record ConfigKey(String text, boolean isVariable) {

    private static final Pattern PUNCTUATION = Pattern.compile("[^A-Za-z0-9]");

    /**
     * Parses a whole name.
     *
     * @param name as a configuration lists it
     * @return a variable if the name has no dot
     */
    public static ConfigKey of(String name) {
        return new ConfigKey(name, name.indexOf('.') < 0);
    }

    /**
     * Derives the variable that sets a key.
     *
     * @param key any key, or a part of one
     * @return as many characters: capitals, digits and underscores
     */
    public static ConfigKey variableOf(String key) {
        return new ConfigKey(PUNCTUATION.matcher(key).replaceAll("_").toUpperCase(Locale.ROOT), true);
    }

    /**
     * Guesses the key that a variable sets, as servers do.
     *
     * @param name a variable, or a part of one
     * @return in lower case, and with a dot for each underscore
     */
    public static String dotted(String name) {
        return name.toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /**
     * Translates into the notation of keys.
     *
     * @return the text of a key, and the {@linkplain #dotted guess} for a variable
     */
    public String meant() {
        return isVariable ? dotted(text) : text;
    }

    /**
     * Writes another key in the notation of this one.
     *
     * @param key any key, or a part of one
     * @return that key, or its variable
     */
    public String spell(String key) {
        return isVariable ? variableOf(key).text : key;
    }

    /**
     * Compares with a key.
     *
     * @param key any key, or a part of one
     * @return whether this is that key, or its variable
     */
    public boolean is(String key) {
        return text.length() == key.length() && contains(0, key);
    }

    /**
     * Compares with a pattern.
     *
     * @param pattern a key in which one {@code *} may stand for any text
     * @return whether this is such a key, or its variable
     */
    public boolean matches(String pattern) {
        int star = pattern.indexOf('*');
        if (star < 0) {
            return is(pattern);
        }
        String suffix = pattern.substring(star + 1);
        int end = text.length() - suffix.length();
        return end >= star && contains(0, pattern.substring(0, star)) && contains(end, suffix);
    }

    /**
     * Removes a prefix.
     *
     * @param prefix the beginning of a key
     * @return the rest; empty if this key does not begin with the prefix
     */
    public Optional<ConfigKey> after(String prefix) {
        return text.length() > prefix.length() && contains(0, prefix)
                ? Optional.of(new ConfigKey(text.substring(prefix.length()), isVariable))
                : Optional.empty();
    }

    /**
     * Removes a prefix that may have {@linkplain Spelling#isTypoOf typos}.
     *
     * @param prefix the beginning of a key, in whole words
     * @return the rest; empty if this key does not begin like the prefix
     */
    public Optional<ConfigKey> afterTypoOf(String prefix) {
        for (int end = text.indexOf(separator()); end >= 0; end = text.indexOf(separator(), end + 1)) {
            if (Spelling.isTypoOf(text.substring(0, end), prefix)) {
                return Optional.of(new ConfigKey(text.substring(end + 1), isVariable));
            }
        }
        return Optional.empty();
    }

    /**
     * Removes the last word.
     *
     * @return for a {@code connector} key, the prefix of its channel
     */
    public ConfigKey head() {
        return new ConfigKey(text.substring(0, text.lastIndexOf(separator()) + 1), isVariable);
    }

    private boolean contains(int offset, String part) {
        return text.regionMatches(isVariable, offset, spell(part), 0, part.length());
    }

    private char separator() {
        return isVariable ? '_' : '.';
    }
}
