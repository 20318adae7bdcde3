package org.eeoutbox.relay.channel;

import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.Extension;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.eeoutbox.relay.ejb.RelayExtension;

/** Starts containers without {@link RelayExtension}, which would refuse the consumers of all other tests as being no beans. */
final class ChosenBeans extends ClassLoader {

    private ChosenBeans() {
        super(Thread.currentThread().getContextClassLoader());
    }

    static SeContainerInitializer initializer() {
        return SeContainerInitializer.newInstance().setClassLoader(new ChosenBeans());
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals("META-INF/services/" + Extension.class.getName())) {
            return super.getResources(name);
        }
        List<String> extensions = new ArrayList<>();
        for (URL each : Collections.list(super.getResources(name))) {
            try (InputStream file = each.openStream()) {
                extensions.addAll(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .toList());
            }
        }
        extensions.removeIf(RelayExtension.class.getName()::equals);
        Path list = Files.write(Files.createTempFile(Path.of("target"), "extensions", ".txt"), extensions);
        return Collections.enumeration(List.of(list.toUri().toURL()));
    }
}
