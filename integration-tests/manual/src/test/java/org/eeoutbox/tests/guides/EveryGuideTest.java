package org.eeoutbox.tests.guides;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

class EveryGuideTest {

    /** The guides that need a server, a broker or an example's project, each with the module and the test that runs it. */
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            entry("topics/jakarta-data.md", "integration-tests/releases KitPlatformsIT"),
            entry("topics/tracing.md", "integration-tests/brokers/tracing AgentKafkaIT"),
            entry("guide/01-getting-started.md", "integration-tests/releases GuideIT"),
            entry("guide/08-production.md", "integration-tests/releases GuideIT"),
            entry("guide/from-jms.md", "connectors/jms FromJmsIT"),
            entry("topics/quarkus.md", "integration-tests/servers/quarkus QuarkusPageIT"),
            entry("topics/tenants/database.md", "integration-tests/servers/tenants WildFlyIT"),
            entry("topics/scheduling.md", "examples/recipes SchedulingGuideTest"),
            entry("topics/recipes.md", "examples/recipes RecipePagesTest"),
            entry("topics/formats.md", "integration-tests/brokers/formats RegistryPageTest"),
            entry("topics/cdc.md", "outbox-ra/adapter CdcPageTest"));

    /** The overview of the brokers and the rules of JSON have only fragments. Their modules test equivalent code. */
    private static final Set<String> NOT_RUN = Set.of("topics/brokers.md", "topics/json.md");

    /** These set up servers and databases. Tests such as ExistingWildFlyIT and PgBouncerIT run some of their blocks, but not all. */
    private static final Set<String> PARTLY_RUN = Set.of("topics/servers.md", "topics/databases.md");

    @Test
    void everyGuideIsRunHereOrByANamedTest() throws IOException {
        Map<String, Set<Integer>> covered = new HashMap<>();
        for (Class<?> test :
                ReflectionSupport.findAllClassesInPackage(getClass().getPackageName(), type -> true, name -> true)) {
            AnnotationSupport.findAnnotatedFieldValues(test, RegisterExtension.class, Guide.class)
                    .forEach(guide -> covered.computeIfAbsent(guide.name(), page -> new HashSet<>())
                            .addAll(guide.positions()));
        }

        for (String folder : List.of("guide", "topics")) {
            assertThat(pagesIn(folder))
                    .filteredOn(page ->
                            !ELSEWHERE.containsKey(page) && !NOT_RUN.contains(page) && !PARTLY_RUN.contains(page))
                    .isNotEmpty()
                    .allSatisfy(page -> assertThat(new Guide(page).positions())
                            .as(page)
                            .isSubsetOf(covered.getOrDefault(page, Set.of())));
        }
    }

    @Test
    void eachChapterEndsWithALinkToTheNext() throws IOException {
        List<String> chapters = pagesIn("guide").stream()
                .filter(page -> page.matches("guide/\\d.*"))
                .toList();
        for (int i = 1; i < chapters.size(); i++) {
            assertThat(Guide.read("docs/" + chapters.get(i - 1)))
                    .endsWith("](" + Path.of(chapters.get(i)).getFileName() + ")\n");
        }
    }

    private static List<String> pagesIn(String folder) throws IOException {
        Path docs = Guide.CHECKOUT.resolve("docs");
        try (Stream<Path> files = Files.walk(docs.resolve(folder))) {
            return files.map(file -> docs.relativize(file).toString().replace('\\', '/'))
                    .filter(page -> page.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    @Test
    void theNamedTestsExist() throws IOException {
        for (String entry : ELSEWHERE.values()) {
            String[] moduleAndTest = entry.split(" ", 2);
            try (Stream<Path> files = Files.walk(Guide.CHECKOUT.resolve(moduleAndTest[0] + "/src/test"))) {
                assertThat(files).as(entry).anyMatch(file -> file.endsWith(moduleAndTest[1] + ".java"));
            }
        }
    }
}
