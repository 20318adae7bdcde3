package org.eeoutbox.lab;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A running application server. {@link PayaraMicro#builder()}, {@link WildFly}, {@link OpenLiberty},
 * {@link GlassFishDomain} and {@link GlassFishEmbedded} set one up and start it. Not thread-safe.
 */
@NullMarked
public interface AppServer extends AutoCloseable {

    /** The HTTP address, ending with a slash. An application's context root is its WAR's name. */
    URI uri();

    /** The server's log. */
    Path log();

    /** The ID of the process that was started, which is the JVM's if a start script ends with {@code exec}. */
    long pid();

    /** That process and those that it has started. */
    default List<Long> pids() {
        return List.of(pid());
    }

    /** Deploys an archive under its file name, and returns whether it has started. */
    boolean tryDeploy(Path archive) throws IOException;

    /** Deploys an archive under its file name and waits for it; throws if it fails. */
    default void deploy(Path archive) throws IOException {
        if (!tryDeploy(archive)) {
            throw new IOException(
                    "Cannot deploy " + archive + "; the end of " + log() + ":\n" + LogTail.last(log(), 40));
        }
    }

    /** Removes an archive that was deployed after the start, and waits until its application has stopped. */
    void undeploy(Path archive) throws IOException;

    /** The log so far, with one character for each byte. */
    default String logText() throws IOException {
        return Files.readString(log(), StandardCharsets.ISO_8859_1);
    }

    /** Waits for a match after a position in {@link #logText()}, and returns it. */
    default String awaitLog(int from, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        ServerProcess.await(
                this, regex, () -> pattern.matcher(logText().substring(from)).find());
        return pattern.matcher(logText().substring(from))
                .results()
                .findFirst()
                .orElseThrow()
                .group();
    }

    /** Ends the server with SIGKILL. */
    void kill();

    /** Ends the server, by default with {@link #kill()}. */
    @Override
    default void close() {
        kill();
    }
}
