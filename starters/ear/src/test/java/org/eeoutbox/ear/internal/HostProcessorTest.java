package org.eeoutbox.ear.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.PersistenceContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostProcessorTest {
    private static final String OUTBOX = "<mapping-file> META-INF/outbox-orm.xml </mapping-file>";

    @TempDir
    Path classes;

    @Test
    void theUnitWithTheMappingFileIsInjectedWhateverItsName() throws Exception {
        descriptor(unit("reports", "") + unit("the &quot;shop\\", OUTBOX));

        assertThat(compile()).isEmpty();
        assertThat(injectedUnit()).isEqualTo("the \"shop\\");
    }

    @Test
    void theOptionNamesAUnitOutsideTheModule() throws Exception {
        assertThat(compile("-Aoutbox.unit=shared")).isEmpty();
        assertThat(injectedUnit()).isEqualTo("shared");
    }

    @Test
    void aModuleWithoutTheOutboxsUnitStaysAsItIs() throws IOException {
        assertThat(compile()).isEmpty();
        descriptor(unit("reports", "<mapping-file>META-INF/reports.xml</mapping-file>"));
        assertThat(compile()).isEmpty();

        assertThat(classes.resolve("org")).doesNotExist();
    }

    @Test
    void twoUnitsWithTheOutboxFailTheBuild() throws IOException {
        descriptor(unit("one", OUTBOX) + unit("two", OUTBOX));

        assertThat(compile()).contains("error", "[one, two]", "only one of them");
    }

    @Test
    void aMalformedDescriptorFailsTheBuild() throws IOException {
        descriptor("<persistence-unit>");

        assertThat(compile()).contains("error", "Cannot read META-INF/persistence.xml");
    }

    private static String unit(String name, String content) {
        return "<persistence-unit name=\"" + name + "\">" + content + "</persistence-unit>";
    }

    private void descriptor(String units) throws IOException {
        Files.writeString(
                Files.createDirectories(classes.resolve("META-INF")).resolve("persistence.xml"),
                "<persistence xmlns='https://jakarta.ee/xml/ns/persistence'>" + units + "</persistence>");
    }

    /** Returns the compiler's messages. */
    private String compile(String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(List.of("-Xlint:all,-processing,-classfile,-path", "-d", classes.toString()));
        arguments.addAll(List.of("-processor", HostProcessor.class.getName()));
        arguments.add(Files.writeString(classes.resolve("Orders.java"), "class Orders {}")
                .toString());
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments.toArray(String[]::new));
        return messages.toString(UTF_8);
    }

    private String injectedUnit() throws IOException, ReflectiveOperationException {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return loader.loadClass("org.eeoutbox.generated.OutboxResources")
                    .getDeclaredField("em")
                    .getAnnotation(PersistenceContext.class)
                    .unitName();
        }
    }
}
