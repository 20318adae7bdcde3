package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages show the classes that the servers run. {@link Style} takes its settings from the pages. */
class PagesTest {
    private static final Path EXAMPLE = Path.of("../../../examples/tenants/src/main");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            topics/tenants.md          | ShopTenants TenantContext TenantResolver Invoice TenantListener MultitenantInvoice \
                                  TenantSchemas SecuredTenants Account Accounts
            topics/tenants/database.md | DatabaseTenants TenantDatabases
            topics/tenants/timers.md   | BillingTimer PartnerTenants
            """)
    void aPageShowsItsClassesWithTheirImports(String page, String classes) {
        assertThat(Pages.blocks(page, "java"))
                .filteredOn(block -> block.startsWith("import "))
                .zipSatisfy(
                        List.of(classes.split(" +", -1)),
                        (block, name) -> assertThat(source(name))
                                .content()
                                .isEqualTo("package org.eeoutbox.examples.tenants;\n\n" + block));
    }

    @Test
    void theSampleThatDerivesATenantIsTested() {
        assertThat(Pages.blocks("topics/tenants.md", "java"))
                .filteredOn(block -> block.contains(" derive("))
                .singleElement()
                .satisfies(block -> assertThat(
                                Path.of("src/test/java/org/eeoutbox/tests/tenants/app/DerivingTenants.java"))
                        .content()
                        .containsIgnoringWhitespaces(block));
    }

    @ParameterizedTest
    @CsvSource({
        "COLUMN, TenantResolver, ''",
        "ECLIPSELINK_COLUMN, TenantListener, ''",
        "SCHEMA, TenantSchemas, outbox.table.schema=public",
        "DATABASE, TenantDatabases, ''",
        "ROW_SECURITY, shared-cache-mode, ''"
    })
    void aStyleFindsItsOwnSettings(Style style, String inUnit, String settings) {
        assertThat(style.unitProperties()).contains(inUnit);
        assertThat(style.settings().strip()).isEqualTo(settings);
    }

    @Test
    void theExampleHasTheSettingsOfItsPage() {
        assertThat(EXAMPLE.resolve("resources/META-INF/persistence.xml"))
                .content()
                .containsIgnoringWhitespaces(Style.COLUMN.unitProperties());
    }

    private static Path source(String name) {
        String file = "org/eeoutbox/examples/tenants/" + name + ".java";
        Path ofExample = EXAMPLE.resolve("java").resolve(file);
        return Files.exists(ofExample) ? ofExample : Path.of("src/test/java", file);
    }
}
