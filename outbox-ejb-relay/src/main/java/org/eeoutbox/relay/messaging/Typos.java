package org.eeoutbox.relay.messaging;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Tells a typo from another name. A match can fail a deployment, so the rule is narrow: {@code order} is a typo of
 * {@code orders}, but {@code orders-v2} is none of {@code orders-v1}, nor {@code orders-b} of {@code orders-a}.
 */
final class Typos {

    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern LETTERS = Pattern.compile("\\p{L}+");
    private static final int SHORTEST_WORD = 4;

    private Typos() {}

    /** Whether the two differ at most in case, in punctuation, and by one letter in each longer word. */
    static boolean isTypoOf(String written, String intended) {
        List<String> words = words(written);
        List<String> others = words(intended);
        return String.join("", words).equals(String.join("", others))
                || (words.size() == others.size()
                        && IntStream.range(0, words.size()).allMatch(i -> isSameWord(words.get(i), others.get(i))));
    }

    /** In lower case. */
    static List<String> words(String name) {
        return SEPARATORS
                .splitAsStream(name.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static boolean isSameWord(String word, String other) {
        return word.equals(other)
                || (Math.max(word.length(), other.length()) >= SHORTEST_WORD
                        && digits(word).equals(digits(other))
                        && isOneEdit(word, other));
    }

    private static String digits(String word) {
        return LETTERS.matcher(word).replaceAll("");
    }

    /** One character is missing, added or replaced, or two neighbours are swapped. */
    private static boolean isOneEdit(String word, String other) {
        int shorter = Math.min(word.length(), other.length());
        int start = 0;
        while (start < shorter && word.charAt(start) == other.charAt(start)) {
            start++;
        }
        int end = 0;
        while (start + end < shorter
                && word.charAt(word.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        String differing = word.substring(start, word.length() - end);
        String expected = other.substring(start, other.length() - end);
        return Math.max(differing.length(), expected.length()) <= 1
                || (differing.length() == 2 && expected.contentEquals(new StringBuilder(differing).reverse()));
    }
}
