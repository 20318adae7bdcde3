package org.eeoutbox.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The project's working tree, for code that modules at different depths share. */
@NullMarked
public final class Checkout {

    private Checkout() {}

    /** The nearest folder at or above the working directory that has the project's Maven settings. */
    public static Path root() {
        Path start = Path.of("").toAbsolutePath();
        for (Path folder = start; folder != null; folder = folder.getParent()) {
            if (Files.isDirectory(folder.resolve(".mvn"))) {
                return folder;
            }
        }
        throw new IllegalStateException(start + " is not within a checkout of EE Outbox.");
    }
}
