package org.eeoutbox.lab;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;

/** Finds jars of this JVM's class path for the processes that need them. */
public final class Classpath {

    private Classpath() {}

    /**
     * Where a class comes from, such as a JDBC driver for {@link PayaraMicroBuilder#library(Path)}.
     *
     * @param className the class's binary name
     * @return the jar or directory that holds it
     * @throws IllegalStateException if it is not on the class path
     */
    public static Path jar(String className) {
        try {
            return of(Class.forName(className, false, Classpath.class.getClassLoader()));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(className + " is not on the class path; add its dependency", e);
        }
    }

    /**
     * Where a resource comes from, for a jar that has no class.
     *
     * @param name the resource's name, without a leading slash
     * @return the jar or directory that holds it
     */
    public static Path jarOfResource(String name) {
        String url = Objects.requireNonNull(Classpath.class.getClassLoader().getResource(name), name)
                .toString();
        return Path.of(URI.create(url.substring(0, url.length() - name.length()).replaceAll("^jar:|!/$", "")));
    }

    /**
     * The jar that each of the outbox's connectors depends on.
     *
     * @return for an archive that is assembled without Maven
     */
    public static Path connectorSupport() {
        return jar("org.eeoutbox.internal.support.ReceiveLoop");
    }

    static Path of(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(type + " does not come from a file", e);
        }
    }
}
