package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No test may drop out of the tiers, the stages or the slices unnoticed. */
@NullMarked
class TiersTest {
    private static final Path WORKFLOW = Guide.CHECKOUT.resolve(".github/workflows/ci.yml");
    private static final Path POM_ALL = Guide.CHECKOUT.resolve("pom-all.xml");

    @ParameterizedTest
    @ValueSource(strings = {"slice", "stage"})
    void theWorkflowsJobsTogetherHaveEveryTestClass(String matrix) throws Exception {
        List<String> all = Build.sources().stream()
                .map(source -> source.toString().replaceFirst(".*/java/", ""))
                .filter(name -> name.matches(".*(IT|Test)\\.java"))
                .toList();
        List<String> listed = new ArrayList<>();
        for (String part : Build.matches(matrix + ": \\[(.*)]", WORKFLOW).get(0).split(", ", -1)) {
            listed.addAll(classesOf(part));
        }
        assertThat(all).isNotEmpty().filteredOn(name -> !listed.contains(name)).isEmpty();
    }

    @Test
    void aModuleWithIntegrationTestsRunsFailsafe() {
        assertThat(Build.modules(Build.POM))
                .filteredOn(module -> hasTests(module, "IT"))
                .isNotEmpty()
                .allSatisfy(module ->
                        assertThat(module.resolve("pom.xml")).content().contains("maven-failsafe-plugin"));
    }

    /** With another parent, the smoke tier would leave its untagged unit tests to the default tier. */
    @Test
    void aModuleWithUnitTestsBeyondTheDefaultTierInheritsFromPomAll() {
        Stream<Path> modules = Stream.of(POM_ALL, Guide.CHECKOUT.resolve("extensions/quarkus/pom.xml"))
                .flatMap(pom -> Build.modules(pom).stream());
        assertThat(modules)
                .filteredOn(module -> hasTests(module, "Test"))
                .isNotEmpty()
                .allSatisfy(module -> assertThat(
                                Build.matches("(?s)<parent>.*?<artifactId>(.*?)<", module.resolve("pom.xml")))
                        .containsAnyOf("eeoutbox-all", "outbox-examples"));
    }

    /** JUnit accepts any tag, so a misspelt one would move its test to the full tier. */
    @Test
    void everyTagIsDocumented() {
        List<String> documented = Build.matches("`([a-z-]+)`", Guide.CHECKOUT.resolve("contributing/testing.md"));
        assertThat(Build.sources().stream()
                        .flatMap(source -> Build.matches("@(?:Arch)?Tag\\(\"(.*)\"\\)", source).stream())
                        .distinct())
                .contains("smoke")
                .isSubsetOf(documented);
    }

    private static boolean hasTests(Path module, String suffix) {
        return Build.sources(module).stream()
                .anyMatch(source -> source.startsWith(module.resolve("src/test"))
                        && source.toString().endsWith(suffix + ".java"));
    }

    private static List<String> classesOf(String part) throws IOException, InterruptedException {
        Process run = new ProcessBuilder(Guide.CHECKOUT.resolve(".ci/run").toString(), "list", part)
                .redirectErrorStream(true)
                .start();
        String output = new String(run.getInputStream().readAllBytes(), UTF_8);
        assertThat(run.waitFor()).as("%s", output).isZero();
        return output.lines().toList();
    }
}
