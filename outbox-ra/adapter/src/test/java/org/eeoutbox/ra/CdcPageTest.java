package org.eeoutbox.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.spi.ToolProvider;
import org.eeoutbox.lab.Markdown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples of docs/topics/cdc.md. */
class CdcPageTest {

    @Test
    void theSettingsFitTheSql() throws Exception {
        Properties properties = new Properties();
        for (String block : blocks("properties")) {
            properties.load(new StringReader(block));

            LogSettings settings = LogSettings.read(key -> Optional.ofNullable(properties.getProperty(key)));

            assertThat(settings.slot()).isEqualTo("outbox_shop");
            assertThat(blocks("sql").get(0))
                    .contains("PUBLICATION " + settings.publication() + " FOR TABLE " + settings.table() + " ")
                    .contains("ROLE " + settings.user() + " ", "PASSWORD '" + settings.password() + "'");
        }
        assertThat(properties).isNotEmpty();
    }

    @Test
    void theSqlIsWhatTheTestsOnPostgreSqlExecute() throws IOException {
        assertThat(blocks("sql").get(0).lines())
                .map(statement -> statement.strip().replaceFirst("( PASSWORD .*)?;$", ""))
                .allSatisfy(statement -> assertThat(Path.of("src/test/java/org/eeoutbox/ra/SlotIT.java"))
                        .content()
                        .contains("execute(\"" + statement + "\")"));
    }

    @Test
    void theBeanCompiles(@TempDir Path project) throws IOException {
        Path source = Files.writeString(
                project.resolve("Projection.java"), blocks("java").get(0));
        StringWriter errors = new StringWriter();
        PrintWriter out = new PrintWriter(errors);

        int exitCode = ToolProvider.findFirst("javac")
                .orElseThrow()
                .run(out, out, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());

        assertThat(exitCode).as(errors.toString()).isZero();
    }

    private static List<String> blocks(String language) {
        return Markdown.page("docs/topics/cdc.md").code(language);
    }
}
