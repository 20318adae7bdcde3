package org.eeoutbox.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * One Artemis broker in a JVM of its own. The caller supplies artemis-server and, for AMQP, artemis-amqp-protocol. Clients
 * connect anonymously or as {@link #USER}. Nothing is created automatically; the address {@code topic} is multicast, and
 * a queue named {@code small} holds 20 KB. Port and data survive {@link #kill()}. Not thread-safe.
 */
@NullMarked
public final class ArtemisBroker implements BrokerProcess {

    public static final String USER = "shop";
    public static final String PASSWORD = "secret";

    /** So few that an AMQP client which loses count of them soon stalls. */
    private static final String FEW_CREDITS = "?amqpCredits=20;amqpLowCredits=10";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Path directory = Directories.open(null, "artemis");
    private final Path log = directory.resolve("artemis.log");
    private final int port = Ports.choose(0);
    private final String classPath;
    private ChildJvm process;

    /** Starts a broker from this JVM's class path, and waits until it has these queues. */
    public ArtemisBroker(String... queues) {
        this(System.getProperty("java.class.path"), List.of(), List.of(queues));
    }

    /** Starts a broker with these plugins, and waits until it has these queues. */
    public ArtemisBroker(String classPath, List<String> pluginClasses, List<String> queues) {
        this(classPath, pluginClasses, queues, FEW_CREDITS);
    }

    private ArtemisBroker(String classPath, List<String> pluginClasses, List<String> queues, String acceptorOptions) {
        this.classPath = classPath;
        String plugins = pluginClasses.stream()
                .map(name -> "<broker-plugin class-name='" + name + "'/>")
                .collect(Collectors.joining());
        try {
            Files.createDirectory(directory.resolve(ArtemisMain.REQUESTS));
            Files.writeString(
                    directory.resolve("broker.xml"),
                    resource("artemis.xml")
                            .replace("@acceptor@", url() + acceptorOptions)
                            .replace("@plugins@", plugins));
            Files.writeString(directory.resolve("login.config"), resource("artemis-login.config"));
            Files.writeString(directory.resolve("users.properties"), USER + "=" + PASSWORD);
            Files.writeString(directory.resolve("roles.properties"), "clients=" + USER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
        queues.forEach(this::createQueue);
    }

    /** Starts a broker that gives AMQP clients the default number of credits, and waits until it has these queues. */
    public static ArtemisBroker withDefaultCredits(String... queues) {
        return new ArtemisBroker(System.getProperty("java.class.path"), List.of(), List.of(queues), "");
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(ArtemisBroker.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    /** The loopback port for all protocols. */
    @Override
    public int port() {
        return port;
    }

    /** The address for Artemis's own clients. */
    public String url() {
        return "tcp://127.0.0.1:" + port;
    }

    /** The log of all the broker's runs. */
    public Path log() {
        return log;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    /** Starts the broker after a {@link #kill()}, and waits until it is ready. */
    @Override
    public void start() {
        List<String> options = new ArrayList<>(ChildJvm.QUICK_START);
        options.add("-Xmx256m");
        options.add("-Dartemis.instance=" + directory);
        options.add("-Djava.security.auth.login.config=" + directory.resolve("login.config"));
        process = ChildJvm.start(classPath, options, List.of(ArtemisMain.class.getName(), directory.toString()), log);
        createQueue("ready");
    }

    /** Creates a durable anycast queue, unless it exists. */
    public void createQueue(String name) {
        Path request = directory.resolve(ArtemisMain.REQUESTS).resolve(name);
        try {
            Files.writeString(request, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (Files.exists(request)) {
            if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                process.kill();
                throw new IllegalStateException(
                        "The broker on port " + port + " does not respond:\n" + LogTail.last(log, 30));
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Lets a further user log in, with {@link #PASSWORD}. The broker may remember a refusal for ten seconds. */
    public void addUser(String name) {
        try {
            Files.writeString(directory.resolve("roles.properties"), "," + name, StandardOpenOption.APPEND);
            Files.writeString(
                    directory.resolve("users.properties"), "\n" + name + "=" + PASSWORD, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Suspends the broker with SIGSTOP, until it is killed. */
    public void freeze() {
        process.signal("STOP");
    }

    /** Kills the broker with SIGKILL; its data stay. */
    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public void close() {
        process.kill();
        Directories.delete(directory);
    }
}
