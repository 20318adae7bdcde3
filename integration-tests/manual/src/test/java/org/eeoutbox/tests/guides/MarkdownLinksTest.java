package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownLinksTest {

    @Test
    void everyRelativeLinkInTheRepositoryResolves() throws IOException {
        Path root = Path.of("../..").toRealPath();
        Map<Path, MarkdownPage> pages = pages(root);

        assertThat(pages.keySet())
                .contains(root.resolve("README.md"), root.resolve("integration-tests/faults/model/README.md"));
        assertThat(brokenLinks(root, pages))
                .as("links to a missing file or heading")
                .isEmpty();
    }

    @Test
    void everyAlertLinksToASectionOfTheRunbook() throws IOException {
        String runbook = "docs/operations/runbook.md";
        String[] links = MarkdownPage.read(Path.of("../..", runbook)).anchors().stream()
                .map(anchor -> "runbook_url: \"" + runbook + "#" + anchor + "\"")
                .toArray(String[]::new);
        String rules = Files.readString(Path.of("../../docs/operations/alerts.yml"));

        assertThat(Pattern.compile("- alert:").splitAsStream(rules).skip(1))
                .isNotEmpty()
                .allSatisfy(alert -> assertThat(alert).containsAnyOf(links));
    }

    @Test
    void reportsMissingFilesAndHeadingsOnly(@TempDir Path root) throws IOException {
        Files.writeString(root.resolve("b c.md"), "# The `relay`'s set-up\n# Twice\n# Twice\n```\n# comment\n```\n");
        Files.writeString(root.resolve("a.md"), """
                # Top
                [ok](#top) [ok](b%20c.md#the-relays-set-up) [ok](<b c.md#twice-1>) [ok](https://example.org/x.md)
                `[code](ignored.md)` [two
                lines](gone.md) ![image](gone.svg) [code block](b%20c.md#comment) [reference] [outside](..)

                [reference]: #bottom
                """);

        assertThat(brokenLinks(root, pages(root)))
                .containsExactly(
                        "a.md: gone.md", "a.md: gone.svg", "a.md: b%20c.md#comment", "a.md: #bottom", "a.md: ..");
    }

    private static List<String> brokenLinks(Path root, Map<Path, MarkdownPage> pages) {
        List<String> broken = new ArrayList<>();
        pages.forEach((file, page) -> {
            for (String link : page.links()) {
                URI uri = URI.create(link.replace(" ", "%20"));
                if (uri.isAbsolute()) {
                    continue;
                }
                Path target = uri.getPath().isEmpty()
                        ? file
                        : file.resolveSibling(uri.getPath()).normalize();
                MarkdownPage linked = pages.get(target);
                boolean missingHeading = linked != null
                        && uri.getFragment() != null
                        && !linked.anchors().contains(uri.getFragment());
                if (!target.startsWith(root) || !Files.exists(target) || missingHeading) {
                    broken.add(root.relativize(file) + ": " + link);
                }
            }
        });
        return broken;
    }

    /** Skips build output and hidden directories. */
    private static Map<Path, MarkdownPage> pages(Path directory) throws IOException {
        Map<Path, MarkdownPage> pages = new HashMap<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, "[!.]*")) {
            for (Path entry : entries) {
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !entry.endsWith("target")) {
                    pages.putAll(pages(entry));
                } else if (entry.toString().endsWith(".md")) {
                    pages.put(entry, MarkdownPage.read(entry));
                }
            }
        }
        return pages;
    }
}
