package org.eeoutbox.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.IVersionProvider;

/** The artifact's version. It is in a resource, because {@code bin/outboxctl} runs from classes, which have no manifest. */
@NullMarked
final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() throws IOException {
        try (InputStream in = requireNonNull(Version.class.getResourceAsStream("version.txt"), "version.txt")) {
            return new String[] {"outboxctl " + new String(in.readAllBytes(), UTF_8).strip()};
        }
    }
}
