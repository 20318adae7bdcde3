package org.eeoutbox.internal.config;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Guesses what a mistyped name was meant to be. */
public final class Spelling {

    private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern LETTERS = Pattern.compile("\\p{L}+");
    private static final int SHORTEST_WORD = 4;

    private Spelling() {}

    /**
     * Finds the most similar name.
     *
     * @param name what was typed
     * @param known at least one name
     * @return the first of those that differ least
     */
    public static String nearest(String name, Collection<String> known) {
        return known.stream()
                .min(Comparator.comparingInt(each -> distance(name, each)))
                .orElseThrow();
    }

    /**
     * Compares two names.
     *
     * @param name the name as typed
     * @param other a known name
     * @return whether at most a third of the name would have to change
     */
    public static boolean isSimilar(String name, String other) {
        return distance(name, other) <= name.length() / 3;
    }

    /**
     * Tells a typo from another name. A match can fail a deployment, so the rule is narrow: {@code order} is a typo of
     * {@code orders}, but {@code orders-v2} is none of {@code orders-v1}, nor {@code orders-b} of {@code orders-a}.
     *
     * @param written the name as typed
     * @param intended a known name
     * @return whether they differ at most in case, in punctuation, and by one letter in each longer word
     */
    public static boolean isTypoOf(String written, String intended) {
        List<String> words = words(written);
        List<String> others = words(intended);
        return String.join("", words).equals(String.join("", others))
                || (words.size() == others.size()
                        && IntStream.range(0, words.size()).allMatch(i -> isSameWord(words.get(i), others.get(i))));
    }

    /**
     * Splits a name at its punctuation.
     *
     * @param name any text
     * @return its words in lower case
     */
    public static List<String> words(String name) {
        return SEPARATORS
                .splitAsStream(name.toLowerCase(Locale.ROOT))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static boolean isSameWord(String word, String other) {
        int allowed = Math.max(word.length(), other.length()) >= SHORTEST_WORD ? 1 : 0;
        return distance(word, other) <= allowed
                && LETTERS.matcher(word)
                        .replaceAll("")
                        .equals(LETTERS.matcher(other).replaceAll(""));
    }

    /** The fewest insertions, deletions, replacements and swaps of neighbours (optimal string alignment). */
    private static int distance(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            for (int j = 0; j <= to.length(); j++) {
                if (i == 0 || j == 0) {
                    edits[i][j] = i + j;
                    continue;
                }
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}
