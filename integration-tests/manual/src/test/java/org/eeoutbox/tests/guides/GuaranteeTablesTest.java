package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/** Compares the tables of "How the guarantees are tested" with the tests' tags. */
@NullMarked
class GuaranteeTablesTest {
    private static final Path PAGE = Guide.CHECKOUT.resolve("integration-tests/faults/README.md");
    private static final Pattern NAMED_CLASS = Pattern.compile("`([a-z.]*[A-Z]\\w+)`( \\(in part\\))?");

    private static final int GUARDS = 2;
    private static final int OTHERS_IN_CI = 3;
    private static final int FULL_TIER = 4;

    private final SourceTags tags = new SourceTags();
    private final TagExpression integrationTestsOfCi = tagsOfCi();

    private enum Share {
        WHOLLY,
        IN_PART,
        NOT
    }

    @Test
    void eachTestIsInTheColumnOfItsTier() {
        SoftAssertions softly = new SoftAssertions();
        for (int column : List.of(GUARDS, OTHERS_IN_CI, FULL_TIER)) {
            for (MatchResult named : namedIn(column)) {
                Share stated = named.group(2) == null ? Share.WHOLLY : Share.IN_PART;
                softly.assertThat(tags.named(named.group(1)).map(source -> shareOfCi(source, column == GUARDS)))
                        .as("%s in column %d (an ambiguous name needs its package)", named.group(1), column)
                        .containsExactly(column == FULL_TIER ? Share.NOT : stated);
            }
        }
        softly.assertAll();
    }

    @Test
    void theTablesNameEveryClassWhoseGuardsRun() {
        List<Path> listed = namedIn(GUARDS).stream()
                .flatMap(named -> tags.named(named.group(1)))
                .toList();

        assertThat(Build.sources())
                .filteredOn(source -> source.toString().matches(".*(IT|Test)\\.java") && !tags.isAbstract(source))
                .filteredOn(source -> tags.ofEachTest(source).stream().anyMatch(test -> runs(source, test, true)))
                .isNotEmpty()
                .filteredOn(source -> !listed.contains(source))
                .isEmpty();
    }

    private Share shareOfCi(Path source, boolean onlyGuards) {
        assertThat(source.toString()).as("A class that runs by itself").matches(".*(IT|Test)\\.java");
        List<Set<TestTag>> tests = tags.ofEachTest(source);
        assertThat(tests).as("The tests of %s", source).isNotEmpty();
        long running =
                tests.stream().filter(test -> runs(source, test, onlyGuards)).count();
        if (running == 0) {
            return Share.NOT;
        }
        return running == tests.size() ? Share.WHOLLY : Share.IN_PART;
    }

    private boolean runs(Path source, Set<TestTag> test, boolean onlyGuards) {
        boolean inCi = source.toString().endsWith("IT.java")
                ? integrationTestsOfCi.evaluate(test)
                : !test.contains(TestTag.create("full"));
        return inCi && (!onlyGuards || test.contains(TestTag.create("guard")));
    }

    /** Matches what the parent pom selects in the default tier or the smoke tier, on any server. */
    private static TagExpression tagsOfCi() {
        List<String> tiers = Build.matches("<it.tags>(.*smoke.*)</it.tags>", Build.POM);
        assertThat(tiers).as("The default tier and the smoke tier").hasSize(2);
        List<String> selections = new ArrayList<>();
        for (Path module : Build.modules(Build.POM)) {
            for (String server : Build.matches("<it.server>(.*)</it.server>", module.resolve("pom.xml"))) {
                tiers.forEach(tier -> selections.add(tier.replace("${it.server}", server)));
            }
        }
        return TagExpression.parseFrom(String.join(" | ", selections).replace("&amp;", "&"))
                .tagExpressionOrThrow(IllegalStateException::new);
    }

    private static List<MatchResult> namedIn(int column) {
        List<String> tables =
                Build.matches("(?m)^\\|.*\\| other tests in CI \\| only in the full tier \\|\\n((?:\\|.*\\n)+)", PAGE);
        assertThat(tables)
                .as("The tables of promises, brokers and integrations")
                .hasSize(3);
        return tables.stream()
                .flatMap(String::lines)
                .flatMap(
                        row -> NAMED_CLASS.matcher(row.split("\\|", -1)[column]).results())
                .toList();
    }
}
