package org.eeoutbox.testing.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.eeoutbox.OutboxConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnitDescriptorTest {
    private static final String FILE = "META-INF/persistence.xml";
    private static final String XML = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence">
              <persistence-unit name="shop">
                <mapping-file> META-INF/outbox-orm.xml </mapping-file>
                <properties><property name="a" value="b"/></properties>
              </persistence-unit>
            </persistence>
            """;

    @TempDir
    Path folder;

    @Test
    void eachUnitHasTheRootOfItsOwnArchive() throws IOException {
        URL classes = classes(XML);
        Path jar = folder.resolve("my entities.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry(FILE));
            out.write(XML.getBytes(UTF_8));
        }

        List<UnitDescriptor> units = units(classes, jar.toUri().toURL());

        assertThat(units)
                .extracting(UnitDescriptor::root)
                .containsExactly(classes, jar.toUri().toURL());
        assertThat(units).allSatisfy(unit -> {
            assertThat(unit.hasOutbox()).isTrue();
            assertThat(unit.properties()).containsExactly(entry("a", "b"));
        });
    }

    @Test
    void aMalformedFileIsNamedWithItsFault() throws IOException {
        URL classes = classes(XML.replace("</properties>", ""));

        assertThatThrownBy(() -> units(classes))
                .isInstanceOf(OutboxConfigurationException.class)
                .hasMessageContainingAll(classes + FILE, "</properties>");
    }

    private URL classes(String xml) throws IOException {
        Path root = folder.resolve("my classes");
        Files.createDirectories(root.resolve("META-INF"));
        Files.writeString(root.resolve(FILE), xml);
        return root.toUri().toURL();
    }

    private static List<UnitDescriptor> units(URL... archives) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(archives, null)) {
            return UnitDescriptor.all(loader);
        }
    }
}
