package org.eeoutbox.internal.config;

import java.util.Collection;
import java.util.Comparator;

/** Guesses what a mistyped name was meant to be. */
public final class Spelling {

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

    /** The fewest insertions, deletions and replacements of single characters (Levenshtein). */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int i = 0; i <= from.length(); i++) {
            int diagonal = 0;
            for (int j = 0; j <= to.length(); j++) {
                int above = row[j];
                int replaced = i > 0 && j > 0 && from.charAt(i - 1) == to.charAt(j - 1) ? diagonal : diagonal + 1;
                int least = j == 0 ? i : i == 0 ? j : Math.min(replaced, Math.min(above, row[j - 1]) + 1);
                diagonal = above;
                row[j] = least;
            }
        }
        return row[to.length()];
    }
}
