package org.eeoutbox.tests.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("tenants/schema.md", "integration-tests/servers/tenants WildFlyIT"),
            Map.entry("tenants/database.md", "integration-tests/servers/tenants WildFlyIT"),
            Map.entry("tenants/moving.md", "integration-tests/servers/tenants CopiedDatabaseIT"),
            Map.entry("scheduling.md", "examples/recipes SchedulingGuideTest"),
            Map.entry("recipes.md", "examples/recipes RecipePagesTest"),
            Map.entry("recipes/webhook.md", "examples/recipes RecipePagesTest"),
            Map.entry("recipes/recurring-event.md", "examples/recipes RecipePagesTest"),
            Map.entry("recipes/idempotency-key.md", "examples/recipes RecipePagesTest"),
            Map.entry("recipes/last-attempt.md", "examples/recipes RecipePagesTest"),
            Map.entry("schema-registries.md", "integration-tests/brokers/formats RegistryPageTest"),
            Map.entry("cdc.md", "outbox-ra/adapter CdcPageTest"));

    @Test
    void everyGuideIsRunHereOrByANamedTest() {
        Set<String> run = new HashSet<>(ELSEWHERE.keySet());
        for (Class<?> test :
                ReflectionSupport.findAllClassesInPackage(getClass().getPackageName(), type -> true, name -> true)) {
            AnnotationSupport.findAnnotatedFieldValues(test, RegisterExtension.class, Guide.class)
                    .forEach(guide -> run.add(guide.name()));
        }
        String index = Guide.read("docs/README.md");
        String guides = index.substring(index.indexOf("## Guides"), index.indexOf("## Reference"));

        assertThat(Pattern.compile("]\\(([^)#]+)").matcher(guides).results().map(link -> link.group(1)))
                .isNotEmpty()
                .isSubsetOf(run);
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
