package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Holds the manual to its index: guides are short, begin with code, and their samples compile in the tutorial's project. */
class GuidesTest {

    private static final Path DOCS = GettingStarted.CHECKOUT.resolve("docs");
    private static final Pattern TYPE = Pattern.compile("(?m)^public (?:final )?(?:class|record|interface) (\\w+)");

    static Stream<String> guides() throws IOException {
        String index = Files.readString(DOCS.resolve("README.md"));
        return pagesIn(index.substring(index.indexOf("## Guides"), index.indexOf("## Reference")));
    }

    private static Stream<String> pagesIn(String markdown) {
        return Pattern.compile("]\\(([^)#]+)").matcher(markdown).results().map(link -> link.group(1));
    }

    @Test
    void theIndexListsEveryPage() throws IOException {
        try (Stream<Path> files = Files.walk(DOCS)) {
            assertThat(pagesIn(Files.readString(DOCS.resolve("README.md"))))
                    .containsAll(files.map(file -> DOCS.relativize(file).toString())
                            .filter(file -> file.endsWith(".md") && !file.equals("README.md"))
                            .toList());
        }
    }

    @Test
    void theReadmeHasAtMost800Words() throws IOException {
        assertThat(words(Files.readString(GettingStarted.CHECKOUT.resolve("README.md"))))
                .isLessThanOrEqualTo(800);
    }

    @ParameterizedTest
    @MethodSource("guides")
    void aGuideIsShortAndBeginsWithCode(String guide) throws IOException {
        String page = Files.readString(DOCS.resolve(guide));

        assertThat(words(page)).isLessThanOrEqualTo(1_500);
        assertThat(words(page.substring(0, page.indexOf("```")))).isLessThanOrEqualTo(200);
    }

    @Test
    void theGuidesHaveABlockOfCodeOrOutputPer150Words() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String guide : guides().toList()) {
            text.append(Files.readString(DOCS.resolve(guide)));
        }
        long blocks = Pattern.compile("(?m)^ *```").matcher(text).results().count() / 2;

        assertThat(words(text.toString()) / (double) blocks).isLessThanOrEqualTo(150);
    }

    private static int words(String text) {
        return text.strip().split("\\s+", -1).length;
    }

    @ParameterizedTest
    @MethodSource("guidesWithSamples")
    void aGuidesSamplesCompileInTheTutorialsProject(String guide, @TempDir Path project) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", project.toString(), "-cp", classPath()));
        for (String sample : samples(guide)) {
            Matcher type = TYPE.matcher(sample);
            assertThat(type.find()).as(sample).isTrue();
            arguments.add(Files.writeString(project.resolve(type.group(1) + ".java"), sample)
                    .toString());
        }
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);

        int exitCode = ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));

        assertThat(exitCode).as(errors.toString()).isZero();
    }

    static List<String> guidesWithSamples() throws IOException {
        List<String> found = new ArrayList<>();
        for (String guide : guides().toList()) {
            if (!samples(guide).isEmpty()) {
                found.add(guide);
            }
        }
        return found;
    }

    private static List<String> samples(String guide) throws IOException {
        return GettingStarted.blocks(Files.readString(DOCS.resolve(guide)), "java").stream()
                .filter(block -> block.startsWith("package shop;") && !block.contains("@OutboxTest"))
                .toList();
    }

    /** Without JSpecify, which a user's project lacks. */
    private static String classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.contains("jspecify"))
                .collect(Collectors.joining(File.pathSeparator));
    }
}
