package org.eeoutbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.markdown.MarkdownRenderer;
import org.jspecify.annotations.NullMarked;

/** The code on a Markdown page, for the tests that run the manual's samples. Immutable. */
@NullMarked
public final class Markdown {

    private static final Parser PARSER = Parser.builder()
            .includeSourceSpans(IncludeSourceSpans.BLOCKS_AND_INLINES)
            .build();

    private final List<Sample> samples;

    /**
     * A fenced code block or a code span.
     *
     * @param position the index in the page at which it begins
     * @param heading the nearest heading above it, without hash signs; empty if there is none
     * @param fenced whether it is a block
     * @param language the word after the opening fence; may be empty
     * @param file the path that stands above the block, as a code span in a paragraph of its own; may be empty
     * @param text the code; a block's text ends with a line break, and lacks the indentation of its list item
     */
    public record Sample(int position, String heading, boolean fenced, String language, String file, String text) {}

    private Markdown(List<Sample> samples) {
        this.samples = List.copyOf(samples);
    }

    /** Reads a page by its path in the checkout, such as {@code docs/topics/cdc.md}. */
    public static Markdown page(String path) {
        return read(Checkout.root().resolve(path));
    }

    /** Reads a file. */
    public static Markdown read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + file, e);
        }
    }

    /** Parses a page's text. */
    public static Markdown parse(String text) {
        SampleCollector collector = new SampleCollector();
        PARSER.parse(text).accept(collector);
        return new Markdown(collector.samples);
    }

    /**
     * The part between a heading and the next heading of any level.
     *
     * @throws IllegalArgumentException if the page has no code there
     */
    public Markdown section(String heading) {
        List<Sample> below = samples.stream()
                .filter(sample -> sample.heading().equals(heading))
                .toList();
        if (below.isEmpty()) {
            throw new IllegalArgumentException("The page has no code below a heading '" + heading + "'.");
        }
        return new Markdown(below);
    }

    /** The blocks and the code spans, in the page's order. */
    public List<Sample> samples() {
        return samples;
    }

    /** The fenced blocks, in the page's order. */
    public List<Sample> blocks() {
        return samples.stream().filter(Sample::fenced).toList();
    }

    /** The texts of the fenced blocks in the given languages, or of all blocks if no language is given. */
    public List<String> code(String... languages) {
        List<String> wanted = List.of(languages);
        return blocks().stream()
                .filter(block -> wanted.isEmpty() || wanted.contains(block.language()))
                .map(Sample::text)
                .toList();
    }

    private static final class SampleCollector extends AbstractVisitor {
        private final List<Sample> samples = new ArrayList<>();
        private String heading = "";

        @Override
        public void visit(Heading node) {
            heading = MarkdownRenderer.builder()
                    .build()
                    .render(node)
                    .replaceFirst("^#+", "")
                    .strip();
            visitChildren(node);
        }

        @Override
        public void visit(FencedCodeBlock block) {
            if (block.getInfo().equals("mermaid")) {
                return; // A diagram is no sample.
            }
            samples.add(
                    new Sample(position(block), heading, true, block.getInfo(), fileAbove(block), block.getLiteral()));
        }

        @Override
        public void visit(Code span) {
            samples.add(new Sample(position(span), heading, false, "", "", span.getLiteral()));
        }

        private static int position(Node node) {
            return node.getSourceSpans().get(0).getInputIndex();
        }

        private static String fileAbove(Node block) {
            if (block.getPrevious() instanceof Paragraph above
                    && above.getFirstChild() instanceof Code path
                    && path.getNext() == null) {
                return path.getLiteral();
            }
            return "";
        }
    }
}
