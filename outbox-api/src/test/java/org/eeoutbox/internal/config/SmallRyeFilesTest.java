package org.eeoutbox.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.SmallRyeConfigProviderResolver;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that docs/topics/servers.md lists for the version of SmallRye Config that it recommends. */
class SmallRyeFilesTest {

    @Test
    void eachFileOverridesThoseAfterIt(@TempDir Path root) throws IOException {
        List<String> files = List.of(
                "work/.env",
                "work/config/application.properties",
                "classes/application.properties",
                "classes/META-INF/microprofile-config.properties");
        for (String name : files) {
            Path file = root.resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, (name.endsWith(".env") ? "OUTBOX_SOURCE=" : "outbox.source=") + name);
        }
        String before = System.setProperty("user.dir", root.resolve("work").toString());
        try {
            for (String name : files) {
                assertThat(source(root.resolve("classes"))).isEqualTo(name);
                Files.delete(root.resolve(name));
            }
        } finally {
            System.setProperty("user.dir", before);
        }
    }

    private String source(Path classes) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            return new SmallRyeConfigProviderResolver().getConfig(loader).getValue("outbox.source", String.class);
        }
    }
}
