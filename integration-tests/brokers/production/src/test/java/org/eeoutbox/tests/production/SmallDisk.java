package org.eeoutbox.tests.production;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.eeoutbox.lab.Command;

/** A file system that can be filled. Mounting it needs root, or a build that runs in {@code unshare -rm}. */
record SmallDisk(Path root) implements AutoCloseable {

    static SmallDisk mount(Path root) throws IOException {
        Files.createDirectories(root);
        Command.run(root.getParent(), List.of("mount", "-t", "tmpfs", "-o", "size=256m", "tmpfs", root.toString()));
        return new SmallDisk(root);
    }

    void fill() throws IOException {
        byte[] page = new byte[4096];
        try (OutputStream out =
                Files.newOutputStream(root.resolve("filler"), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            while (true) {
                out.write(page);
            }
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("No space left on device");
        }
    }

    void free() throws IOException {
        Files.delete(root.resolve("filler"));
    }

    @Override
    public void close() throws IOException {
        Command.run(root.getParent(), List.of("umount", "--lazy", root.toString()));
    }
}
