package eeoutbox.mutate;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Stores the index and the results. A file is replaced in one step, so an interruption leaves the last one whole. */
final class SavedObjects {

    private SavedObjects() {}

    static <T> T read(Path file, Class<T> type) {
        try (ObjectInputStream in = new ObjectInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            return type.cast(in.readObject());
        } catch (IOException | ClassNotFoundException | ClassCastException e) {
            throw new MutateException(file + " was not written by this version of bin/mutate; delete it (" + e + ")");
        }
    }

    static void write(Path file, Object value) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + ".next");
        Files.createDirectories(file.toAbsolutePath().resolveSibling(".").normalize());
        try (ObjectOutputStream out = new ObjectOutputStream(new BufferedOutputStream(Files.newOutputStream(next)))) {
            out.writeObject(value);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
