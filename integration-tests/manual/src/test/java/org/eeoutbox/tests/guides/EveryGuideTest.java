package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

class EveryGuideTest {

    /** The guides that need a server, a broker or an example's project, each with the module and the test that runs it. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "topics/tenants/database.md", "integration-tests/servers/tenants WildFlyIT",
            "topics/scheduling.md", "examples/recipes SchedulingGuideTest",
            "topics/recipes.md", "examples/recipes RecipePagesTest",
            "topics/formats.md", "integration-tests/brokers/formats RegistryPageTest",
            "topics/cdc.md", "outbox-ra/adapter CdcPageTest");

    /** The overview of the brokers and the rules of JSON have only fragments. Their modules test equivalent code. */
    private static final Set<String> NOT_RUN = Set.of("topics/brokers.md", "topics/json.md");

    @Test
    void everyGuideIsRunHereOrByANamedTest() {
        Map<String, Set<Integer>> covered = new HashMap<>();
        for (Class<?> test :
                ReflectionSupport.findAllClassesInPackage(getClass().getPackageName(), type -> true, name -> true)) {
            AnnotationSupport.findAnnotatedFieldValues(test, RegisterExtension.class, Guide.class)
                    .forEach(guide -> covered.computeIfAbsent(guide.name(), page -> new HashSet<>())
                            .addAll(guide.positions()));
        }
        String index = Guide.read("docs/README.md");
        String guides = index.substring(index.indexOf("## Build"), index.indexOf("## Run"));

        assertThat(Pattern.compile("]\\(([^)#]+)").matcher(guides).results().map(link -> link.group(1)))
                .filteredOn(page -> !ELSEWHERE.containsKey(page) && !NOT_RUN.contains(page))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(covered.get(page)).as(page).containsAll(new Guide(page).positions()));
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
