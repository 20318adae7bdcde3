package org.eeoutbox.console;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.DeltaType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The changes to one field, word by word, because a payload is usually a single line. */
record Diff(String field, List<Part> parts) {

    private static final Pattern WORD = Pattern.compile("(?s)-?[\\p{L}\\p{N}]+|.");

    /** Myers' algorithm is quadratic at worst, so a longer changed region is shown as one replacement. */
    private static final int MAX_COMPARED = 4_000;

    private static final int CONTEXT = 300;

    record Part(String kept, String removed, String added) {}

    /** Empty if nothing changed. */
    static Optional<Diff> of(String field, String before, String after) {
        if (before.equals(after)) {
            return Optional.empty();
        }
        int prefix = Arrays.mismatch(before.toCharArray(), after.toCharArray());
        int suffix = 0;
        while (prefix + suffix < Math.min(before.length(), after.length())
                && before.charAt(before.length() - 1 - suffix) == after.charAt(after.length() - 1 - suffix)) {
            suffix++;
        }
        String old = excerpt(before, prefix, suffix);
        String edited = excerpt(after, prefix, suffix);
        return Optional.of(new Diff(
                field,
                old.length() + edited.length() > MAX_COMPARED
                        ? List.of(new Part("", old, edited))
                        : DiffUtils.diff(words(old), words(edited), true).getDeltas().stream()
                                .map(Diff::part)
                                .toList()));
    }

    private static String excerpt(String text, int prefix, int suffix) {
        int start = Math.max(0, prefix - CONTEXT);
        int end = text.length() - Math.max(0, suffix - CONTEXT);
        return (start > 0 ? "…" : "") + text.substring(start, end) + (end < text.length() ? "…" : "");
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).toList();
    }

    private static Part part(AbstractDelta<String> delta) {
        String source = String.join("", delta.getSource().getLines());
        return delta.getType() == DeltaType.EQUAL
                ? new Part(source, "", "")
                : new Part("", source, String.join("", delta.getTarget().getLines()));
    }
}
