package org.eeoutbox.examples.recipes;

import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxEvent;
import org.eeoutbox.spi.PublishedArchive;

/** Keeps each published event's payload in a file before the history drops it. */
@ApplicationScoped
public class FileArchive implements PublishedArchive {

    private final Path directory = Path.of(ConfigProvider.getConfig().getValue("archive.directory", String.class));

    @Override
    public void archive(List<Published> events) {
        try {
            Files.createDirectories(directory);
            for (Published published : events) {
                OutboxEvent event = published.event();
                Files.write(
                        directory.resolve(event.id().toString()),
                        event.message().payload().orElse(new byte[0]),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.TRUNCATE_EXISTING,
                        StandardOpenOption.SYNC);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
