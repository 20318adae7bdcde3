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

    private final SourceTags tags = new SourceTags();
    private final TagExpression ci = tagsOfCi();

    private enum InCi {
        WHOLLY,
        IN_PART,
        NOT
    }

    @Test
    void eachTestIsInTheColumnOfItsTier() {
        SoftAssertions softly = new SoftAssertions();
        for (String[] row : rows()) {
            for (int column = 2; column <= 3; column++) {
                for (MatchResult named :
                        NAMED_CLASS.matcher(row[column]).results().toList()) {
                    InCi stated = column == 3 ? InCi.NOT : named.group(2) == null ? InCi.WHOLLY : InCi.IN_PART;
                    softly.assertThat(tags.named(named.group(1)).map(this::inCi))
                            .as("Whether CI runs %s (an ambiguous name needs its package)", named.group(1))
                            .containsExactly(stated);
                }
            }
        }
        softly.assertAll();
    }

    private InCi inCi(Path source) {
        if (source.toString().endsWith("Test.java")) {
            return InCi.WHOLLY;
        }
        assertThat(source.toString()).as("A class that runs by itself").endsWith("IT.java");
        List<Set<TestTag>> tests = tags.ofEachTest(source);
        assertThat(tests).as("The tests of %s", source).isNotEmpty();
        if (tests.stream().noneMatch(ci::evaluate)) {
            return InCi.NOT;
        }
        return tests.stream().allMatch(ci::evaluate) ? InCi.WHOLLY : InCi.IN_PART;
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

    private static List<String[]> rows() {
        List<String> tables =
                Build.matches("(?m)^\\|.*\\| in CI \\| only in the full tier \\|\\n((?:\\|.*\\n)+)", PAGE);
        assertThat(tables)
                .as("The tables of promises, brokers and integrations")
                .hasSize(3);
        return tables.stream()
                .flatMap(String::lines)
                .map(row -> row.split("\\|", -1))
                .toList();
    }
}
