package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersistenceUnitTest {

    private static final String MAPPING = "<mapping-file>META-INF/outbox-orm.xml</mapping-file>";

    @TempDir
    Path directory;

    @Test
    void isTheUnitThatIncludesTheMappingFile() throws IOException {
        PersistenceUnit unit =
                find(unit("a", "", "") + unit("b", "", "<jta-data-source>jdbc/b</jta-data-source>" + MAPPING));
        assertThat(unit).isEqualTo(new PersistenceUnit("b", "jdbc/b", false, false, true));
    }

    @Test
    void usesThePlatformsDataSourceIfItNamesNone() throws IOException {
        assertThat(find(unit("a", "", MAPPING)).dataSource()).isEqualTo("java:comp/DefaultDataSource");
    }

    @Test
    void isRefusedWhenNoneOrTwoIncludeIt() {
        refused("", "<mapping-file>");
        refused(unit("a", "", "") + unit("b", "", ""), "<mapping-file>");
        refused(unit("a", "", "") + unit("b", "transaction-type='RESOURCE_LOCAL'", ""), "<mapping-file>");
        refused(unit("a", "", MAPPING) + unit("b", "", MAPPING), "exactly one");
    }

    @Test
    void anApplicationThatIsNoEarGetsNoAdviceAboutEars() {
        assertThatThrownBy(() -> find(unit("a", "", "") + unit("b", "", "")))
                .hasMessageContaining(MAPPING)
                .hasMessageNotContainingAny("EAR", "EJB");
    }

    @Test
    void isRefusedWhenItIsResourceLocal() {
        refused(unit("a", "transaction-type='RESOURCE_LOCAL'", MAPPING), "RESOURCE_LOCAL");
        refused(unit("a", "transaction-type='RESOURCE_LOCAL'", ""), "RESOURCE_LOCAL");
    }

    @Test
    void theOnlyUnitNeedsNoMappingFile() throws IOException {
        assertThat(find(unit("a", "", "<jta-data-source>jdbc/a</jta-data-source>")))
                .isEqualTo(new PersistenceUnit("a", "jdbc/a", false, false, false));
    }

    @ParameterizedTest
    @CsvSource({
        "jakarta.persistence.schema-generation.database.action,create",
        "hibernate.hbm2ddl.auto,update",
        "hibernate.hbm2ddl.auto,create-only",
        "eclipselink.ddl-generation,create-or-extend-tables"
    })
    void aUnitThatKeepsItsDataNeedsNoMappingFile(String key, String value) throws IOException {
        assertThat(find(unit("a", "", properties(key, value))).generatesTables())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "jakarta.persistence.schema-generation.database.action,drop-and-create",
        "jakarta.persistence.schema-generation.database.action,drop",
        "javax.persistence.schema-generation.database.action,drop-and-create",
        "hibernate.hbm2ddl.auto,create",
        "hibernate.hbm2ddl.auto,create-drop",
        "hibernate.hbm2ddl.auto,truncate",
        "eclipselink.ddl-generation,drop-and-create-tables"
    })
    void aUnitThatDropsItsTablesNeedsTheMappingFile(String key, String value) throws IOException {
        assertThatThrownBy(() -> find(unit("a", "", properties(key, value))))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(MAPPING, "'a' drops its tables");
        assertThat(find(unit("a", "", MAPPING + properties(key, value))).mapsEntity())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "jakarta.persistence.schema-generation.database.action,create",
        "jakarta.persistence.schema-generation.database.action,drop-and-create",
        "javax.persistence.schema-generation.database.action,create",
        "hibernate.hbm2ddl.auto,update",
        "eclipselink.ddl-generation,create-tables"
    })
    void knowsWhenTheProviderGeneratesTables(String key, String value) throws IOException {
        assertThat(find(unit("a", "", MAPPING + properties(key, value))).generatesTables())
                .isTrue();
        assertThat(find(unit("a", "", MAPPING + properties(key, " None"))).generatesTables())
                .isFalse();
    }

    @Test
    void acceptsASchemaThatScriptsMake() throws IOException {
        String generation = "jakarta.persistence.schema-generation.";
        String xml = unit(
                "a",
                "",
                MAPPING
                        + properties(
                                generation + "database.action",
                                "create",
                                generation + "create-script-source",
                                "create.sql"));
        assertThat(find(xml).name()).isEqualTo("a");
        assertThat(find(xml).generatesTables()).isFalse();
    }

    private void refused(String units, String says) {
        assertThatThrownBy(() -> find(units))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContaining(says);
    }

    @Test
    void onlyAnotherJtaUnitCountsAsASecondOne() throws IOException {
        String own = unit("shop", "", MAPPING) + unit("report", "transaction-type='RESOURCE_LOCAL'", "");

        assertThat(read(own, PersistenceUnit::other)).isEmpty();
        assertThat(read(own + unit("stock", "", ""), PersistenceUnit::other)).contains("stock");
    }

    private PersistenceUnit find(String units) throws IOException {
        return read(units, PersistenceUnit::find);
    }

    private <T> T read(String units, Function<ClassLoader, T> reader) throws IOException {
        Path file = directory.resolve("META-INF/persistence.xml");
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                "<persistence xmlns='https://jakarta.ee/xml/ns/persistence' version='3.0'>" + units + "</persistence>");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
            return reader.apply(loader);
        }
    }

    private static String unit(String name, String attributes, String content) {
        return "<persistence-unit name='" + name + "' " + attributes + ">" + content + "</persistence-unit>";
    }

    private static String properties(String... keysAndValues) {
        StringBuilder xml = new StringBuilder("<properties>");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            xml.append("<property name='" + keysAndValues[i] + "' value='" + keysAndValues[i + 1] + "'/>");
        }
        return xml.append("</properties>").toString();
    }
}
