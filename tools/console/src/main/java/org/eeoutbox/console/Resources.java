package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The files bundled with the console. */
final class Resources {

    private static final Map<String, String> ASSETS = Map.of(
            "assets/console.css", "text/css",
            "assets/overview.js", "text/javascript",
            "assets/icon.svg", "image/svg+xml",
            "assets/uPlot.min.css", "text/css",
            "assets/uPlot.iife.min.js", "text/javascript");

    private Resources() {}

    /** The media type of a static file, which needs no login; {@code null} for any other path. */
    static @Nullable String assetType(String path) {
        return ASSETS.get(path);
    }

    static String text(String name) {
        try (InputStream in = Resources.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
