package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Markdown.Sample;

/** The fenced blocks of a chapter of the guide. Each is taken once, so that a test can show that it has left none out. */
final class GuideChapter {
    private final Map<String, String> files = new HashMap<>();
    private final List<String> remaining = new ArrayList<>();

    GuideChapter(String name) {
        for (Sample block : Markdown.page("docs/guide/" + name + ".md").blocks()) {
            if (block.file().isEmpty()) {
                remaining.add(block.text());
            } else {
                files.put(block.file(), block.text());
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
