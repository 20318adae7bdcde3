package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the tables of "How the guarantees are tested" with the tiers in the poms. */
@NullMarked
class GuaranteeTablesTest {

    private static final Path PAGE = Guide.CHECKOUT.resolve("integration-tests/faults/README.md");
    private static final Pattern NAMED_CLASS = Pattern.compile("`([a-z.]*[A-Z]\\w+)`( \\(in part\\))?");
    private static final List<TestSource> SOURCES = new ArrayList<>();
    private static final List<Selection> SELECTIONS = new ArrayList<>();

    private enum InCi {
        WHOLLY,
        IN_PART,
        NOT
    }

    /** @param modules those that can run it */
    private record TestSource(Path file, List<Path> modules) {
        String name() {
            return file.getFileName().toString().replace(".java", "");
        }
    }

    /**
     * One entry of {@code it.default} or {@code it.smoke}.
     *
     * @param excludes whether it begins with {@code !}, and so takes its methods out of another entry's class
     */
    private record Selection(Path module, String classes, List<String> methods, boolean byTag, boolean excludes) {
        boolean includes(TestSource source) {
            return source.modules().contains(module) && source.name().matches(regex(classes));
        }
    }

    @BeforeAll
    static void readTheBuild() throws IOException {
        List<Path> modules = modules(Guide.CHECKOUT.resolve("pom.xml"));
        List<Path> servers = new ArrayList<>();
        for (Path module : modules) {
            String pom = Files.readString(module.resolve("pom.xml"));
            if (pom.contains("<dependenciesToScan>")) {
                servers.add(module);
            }
            addSources(module.resolve("src/test/java"), List.of(module));
            addSelections(module, pom);
        }
        addSources(Guide.CHECKOUT.resolve("integration-tests/servers/suite/src/main/java"), servers);
        addSources(Guide.CHECKOUT.resolve("tools/testing/src/main/java"), List.of());
    }

    @Test
    void eachTestIsInTheColumnOfItsTier() throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (String[] row : rows()) {
            for (int column = 2; column <= 3; column++) {
                for (MatchResult named :
                        NAMED_CLASS.matcher(row[column]).results().toList()) {
                    InCi stated = column == 3 ? InCi.NOT : named.group(2) == null ? InCi.WHOLLY : InCi.IN_PART;
                    softly.assertThat(sources(named.group(1)).map(GuaranteeTablesTest::inCi))
                            .as("Whether CI runs %s (an ambiguous name needs its package)", named.group(1))
                            .containsExactly(stated);
                }
            }
        }
        softly.assertAll();
    }

    /** Failsafe ignores a name that matches nothing, so a renamed test would leave CI unnoticed. */
    @Test
    void eachNameInATierMatchesATest() throws IOException {
        assertThat(SELECTIONS).isNotEmpty();
        SoftAssertions softly = new SoftAssertions();
        for (Selection selection : SELECTIONS) {
            List<String> methods = new ArrayList<>();
            List<TestSource> sources =
                    SOURCES.stream().filter(selection::includes).toList();
            for (TestSource source : sources) {
                methods.addAll(methodsOf(source));
            }
            softly.assertThat(sources).as("Classes of %s", selection).isNotEmpty();
            for (String method : selection.methods()) {
                softly.assertThat(methods)
                        .as("%s of %s", method, selection.classes())
                        .anyMatch(name -> name.matches(regex(method)));
            }
        }
        softly.assertAll();
    }

    /** Includes those of its superclasses, which may be in another module. */
    private static List<String> methodsOf(TestSource source) throws IOException {
        String text = Files.readString(source.file());
        List<String> methods = new ArrayList<>(matches("void (\\w+)\\(", text));
        for (String parent : matches("class " + source.name() + " extends (\\w+)", text)) {
            for (TestSource each : sources(parent).toList()) {
                methods.addAll(methodsOf(each));
            }
        }
        return methods;
    }

    private static InCi inCi(TestSource source) {
        if (source.name().endsWith("Test")) {
            return InCi.WHOLLY;
        }
        assertThat(source.name()).as("A class that runs by itself").endsWith("IT");
        List<Selection> selections =
                SELECTIONS.stream().filter(each -> each.includes(source)).toList();
        if (selections.stream().allMatch(Selection::excludes)) {
            return InCi.NOT;
        }
        if (selections.stream().anyMatch(Selection::excludes)) {
            return InCi.IN_PART;
        }
        return selections.stream().anyMatch(each -> each.methods().isEmpty() && !each.byTag())
                ? InCi.WHOLLY
                : InCi.IN_PART;
    }

    private static Stream<TestSource> sources(String name) {
        return SOURCES.stream().filter(source -> source.file().endsWith(name.replace('.', '/') + ".java"));
    }

    private static List<String[]> rows() throws IOException {
        List<String> tables =
                matches("(?m)^\\|.*\\| in CI \\| only in the full tier \\|\\n((?:\\|.*\\n)+)", Files.readString(PAGE));
        assertThat(tables)
                .as("The tables of promises, brokers and integrations")
                .hasSize(3);
        return tables.stream()
                .flatMap(String::lines)
                .map(row -> row.split("\\|", -1))
                .toList();
    }

    private static List<Path> modules(Path pom) throws IOException {
        List<Path> modules = new ArrayList<>();
        for (String name : matches("<module>(.*)</module>", Files.readString(pom)).stream()
                .distinct()
                .toList()) {
            Path child = pom.resolveSibling(name);
            if (Files.isDirectory(child)) {
                modules.add(child);
                child = child.resolve("pom.xml");
            }
            modules.addAll(modules(child));
        }
        return modules;
    }

    private static void addSources(Path folder, List<Path> modules) throws IOException {
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                files.filter(Files::isRegularFile).forEach(file -> SOURCES.add(new TestSource(file, modules)));
            }
        }
    }

    private static void addSelections(Path module, String pom) {
        for (String list : matches("<it\\.(?:default|smoke)[^>]*>([^<]*)<", pom)) {
            for (String entry : list.split(",", -1)) {
                List<String> parts = List.of(entry.replace("!", "").strip().split("[#+]", -1));
                List<String> methods = parts.subList(1, parts.size());
                SELECTIONS.add(
                        new Selection(module, parts.get(0), methods, pom.contains("<groups>"), entry.contains("!")));
            }
        }
    }

    private static List<String> matches(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static String regex(String glob) {
        return glob.replace("*", ".*");
    }
}
