package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the output on a page with that of a run. Times, random delays and the widths of columns may differ, and {@code …} stands
 * for any text. An id on the page stands for the one that it first matched, also in later blocks and commands.
 */
final class Masks {
    private static final String ID = "\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
    private static final String TIME = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z";
    private static final String RANDOM_DELAY = "retrying in [\\d.]+ m?s";
    private static final Pattern MASKED = Pattern.compile(String.join("|", ID, TIME, RANDOM_DELAY, " +", "…"));

    private final Map<String, String> ids = new HashMap<>();

    /** Other lines may come between those of the block. */
    void assertContains(List<String> actual, String block) {
        Iterator<String> remaining = actual.iterator();
        for (String line : block.lines().toList()) {
            do {
                if (!remaining.hasNext()) {
                    fail("The page prints%n%s%nbut the run has printed%n%s", line, String.join("\n", actual));
                }
            } while (!matches(line, remaining.next()));
        }
    }

    void assertEquals(String actual, String block) {
        assertContains(actual.lines().toList(), block);
        assertThat(actual.strip()).hasLineCount((int) block.strip().lines().count());
    }

    /** Replaces the page's ids with those of the run. */
    String withActualIds(String text) {
        return Pattern.compile(ID).matcher(text).replaceAll(id -> ids.getOrDefault(id.group(), id.group()));
    }

    private boolean matches(String printed, String actual) {
        List<String> printedIds = new ArrayList<>();
        String regex = MASKED.matcher(Pattern.quote(printed.strip())).replaceAll(part -> {
            if (part.group().matches(ID)) {
                printedIds.add(part.group());
            }
            return Matcher.quoteReplacement("\\E" + mask(part.group()) + "\\Q");
        });
        Matcher line = Pattern.compile(regex).matcher(actual.strip());
        if (!line.matches()) {
            return false;
        }
        for (int i = 0; i < printedIds.size(); i++) {
            ids.put(printedIds.get(i), line.group(i + 1));
        }
        return true;
    }

    private String mask(String part) {
        if (part.matches(ID)) {
            return "(" + ids.getOrDefault(part, ID) + ")";
        } else if (part.matches(TIME)) {
            return TIME;
        } else if (part.matches(RANDOM_DELAY)) {
            return RANDOM_DELAY;
        }
        return part.isBlank() ? " +" : ".*";
    }
}
