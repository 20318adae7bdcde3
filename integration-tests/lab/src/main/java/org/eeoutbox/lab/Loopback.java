package org.eeoutbox.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps the ports of the demo and the tests away from the network, since their passwords are public. */
@NullMarked
public final class Loopback {
    /** A line for Payara Micro's {@code --prebootcommandfile}. The server has no option for the address. */
    public static final String PAYARA_COMMAND = "set configs.config.server-config.network-config.network-listeners"
            + ".network-listener.http-listener.address=127.0.0.1\n";

    /** A JVM option for H2's {@code AUTO_SERVER} mode, which Payara's default database uses. */
    public static final String H2_OPTION = "-Dh2.bindAddress=127.0.0.1";

    private static final Pattern ADDRESS = Pattern.compile("(127\\.|\\[::ffff:127\\.|\\[::1]).*");

    private Loopback() {}

    /**
     * The TCP and UDP ports on which this JVM and its descendants listen beyond the loopback interface, as lines of Linux's {@code ss}.
     *
     * @throws IOException if {@code ss} is missing, or shows no port of these processes at all
     */
    public static List<String> exposedPorts() throws IOException {
        ProcessHandle self = ProcessHandle.current();
        Set<String> owners = Stream.concat(Stream.of(self), self.descendants())
                .map(process -> "pid=" + process.pid() + ",")
                .collect(Collectors.toSet());
        Process ss =
                new ProcessBuilder("ss", "-Hltnup").redirectErrorStream(true).start();
        String output = new String(ss.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        List<String> own = output.lines()
                .filter(line -> owners.stream().anyMatch(line::contains))
                .toList();
        if (own.isEmpty()) {
            throw new IOException("ss shows no port of this process or its descendants:\n" + output);
        }
        return own.stream()
                .filter(line -> !ADDRESS.matcher(line.split("\\s+", -1)[4]).matches())
                .toList();
    }
}
