package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eeoutbox.tests.quickstart.GettingStarted;

/** The fenced blocks of a chapter of the guide. Each is taken once, so that a test can show that it has left none out. */
final class GuideChapter {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^(?:`([^`\\n]+)`\n\n)?```\\w+\n(.*?)^```");

    private final Map<String, String> files = new HashMap<>();
    private final List<String> remaining = new ArrayList<>();

    GuideChapter(String name) throws IOException {
        Matcher block = BLOCK.matcher(Files.readString(GettingStarted.CHECKOUT.resolve("docs/guide/" + name + ".md")));
        while (block.find()) {
            if (block.group(1) == null) {
                remaining.add(block.group(2));
            } else {
                files.put(block.group(1), block.group(2));
            }
        }
    }

    /** The blocks that have a file's path above them, by that path. */
    Map<String, String> files() {
        return files;
    }

    /** Takes the next block that is not a file. It must contain the text. */
    String next(String text) {
        assertThat(remaining).first().asString().contains(text);
        return remaining.remove(0);
    }

    void assertFinished() {
        assertThat(remaining).as("the blocks that were not run").isEmpty();
    }
}
