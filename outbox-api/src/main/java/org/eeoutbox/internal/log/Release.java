package org.eeoutbox.internal.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;

/** Which build of the outbox is running. It is in a resource, since neither every server nor a folder of classes shows a manifest. */
public final class Release {

    private Release() {}

    /**
     * Names the build for people.
     *
     * @return such as {@code 1.0.0}, or {@code 1.0.0 (commit 1a2b3c4d)} if the build knew its commit
     */
    public static String name() {
        try (InputStream in = Release.class.getResourceAsStream("release.txt")) {
            return in == null
                    ? "unknown"
                    : new String(in.readAllBytes(), UTF_8).strip().replaceFirst(" (.+)", " (commit $1)");
        } catch (IOException e) {
            return "unknown";
        }
    }
}
