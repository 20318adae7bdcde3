package org.eeoutbox.tests.guides;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;

/** The link and image targets of a Markdown file, and its headings' anchors as GitHub names them. */
record MarkdownPage(List<String> links, Set<String> anchors) {

    static MarkdownPage read(Path file) throws IOException {
        MarkdownPage page = new MarkdownPage(new ArrayList<>(), new HashSet<>());
        page.collect(Parser.builder().build().parse(Files.readString(file)));
        return page;
    }

    private void collect(Node node) {
        if (node instanceof Link link) {
            links.add(link.getDestination());
        } else if (node instanceof Image image) {
            links.add(image.getDestination());
        } else if (node instanceof Heading) {
            addAnchor(text(node));
        }
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            collect(child);
        }
    }

    private void addAnchor(String heading) {
        String slug = heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                .replace(' ', '-');
        String anchor = slug;
        for (int repeat = 1; anchors.contains(anchor); repeat++) {
            anchor = slug + "-" + repeat;
        }
        anchors.add(anchor);
    }

    private static String text(Node node) {
        if (node instanceof Text text) {
            return text.getLiteral();
        }
        if (node instanceof Code code) {
            return code.getLiteral();
        }
        StringBuilder joined = new StringBuilder();
        for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
            joined.append(text(child));
        }
        return joined.toString();
    }
}
