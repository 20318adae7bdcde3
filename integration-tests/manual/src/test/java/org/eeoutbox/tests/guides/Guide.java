package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Markdown.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * The fenced blocks of a page of the manual. Registered in a static field, it fails the test class if the page has a block
 * that no test has taken, so a new sample needs a test.
 */
final class Guide implements TestWatcher, AfterAllCallback {
    static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    private final String name;
    private final List<Sample> blocks;
    private final Set<Sample> taken = new HashSet<>();
    private int passed;

    /** Takes the page's path below {@code docs}. */
    Guide(String name) {
        this(name, "", "");
    }

    /** The part of a page from one heading, such as {@code ## Retries}, up to another. An empty one stands for the page's edge. */
    Guide(String name, String from, String until) {
        String page = read("docs/" + name);
        this.name = name;
        int start = find(page, from, 0);
        int end = find(page, until, page.length());
        this.blocks = Markdown.parse(page).blocks().stream()
                .filter(block -> block.position() >= start && block.position() < end)
                .toList();
    }

    private static int find(String page, String heading, int edge) {
        int position = heading.isEmpty() ? edge : page.indexOf("\n" + heading + "\n");
        assertThat(position).as("the position of the heading '%s'", heading).isNotNegative();
        return position;
    }

    List<Integer> positions() {
        return blocks.stream().map(Sample::position).toList();
    }

    static String read(String fileInCheckout) {
        try {
            return Files.readString(CHECKOUT.resolve(fileInCheckout));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A block of another page, on which a sample builds. */
    static String quote(String page, String language, String text) {
        return new Guide(page).block(language, text);
    }

    String name() {
        return name;
    }

    /** Exempts the only block that contains the text. */
    Guide notRun(String text, String reason) {
        assertThat(reason).isNotBlank();
        take(blocks, text);
        return this;
    }

    String java(String text) {
        return block("java", text);
    }

    String properties(String text) {
        return block("properties", text);
    }

    /** The only block of that language that contains the text. */
    String block(String language, String text) {
        return take(
                blocks.stream().filter(each -> each.language().equals(language)).toList(), text);
    }

    private String take(List<Sample> candidates, String text) {
        List<Sample> found =
                candidates.stream().filter(each -> each.text().contains(text)).toList();
        assertThat(found).as("the blocks of %s with '%s'", name, text).hasSize(1);
        taken.addAll(found);
        return found.get(0).text();
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        passed++;
    }

    /** A run of single methods, or one with a failure, leaves blocks out anyway. */
    @Override
    public void afterAll(ExtensionContext context) {
        int tests = AnnotationSupport.findAnnotatedMethods(
                        context.getRequiredTestClass(), Test.class, HierarchyTraversalMode.TOP_DOWN)
                .size();
        if (passed >= tests) {
            assertThat(blocks.stream().filter(each -> !taken.contains(each)).map(Sample::text))
                    .as("the blocks of %s that no test runs; add a test, or give the reason in notRun", name)
                    .isEmpty();
        }
    }
}
