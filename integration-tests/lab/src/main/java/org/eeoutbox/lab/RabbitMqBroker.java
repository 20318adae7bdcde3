package org.eeoutbox.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A RabbitMQ node as {@code bin/install-rabbitmq} has installed it. It listens on the loopback interface only, with and
 * without TLS, and ends with this JVM at the latest. Not thread-safe.
 */
@NullMarked
public final class RabbitMqBroker implements BrokerProcess {

    /** The administrator's name. */
    public static final String USER = "outbox";

    /** The administrator's password. */
    public static final String PASSWORD = "rabbit-secret";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** No busy waiting, which starves other processes; no Ctrl-C; Erlang's own listener on loopback. */
    private static final String ERLANG_FLAGS =
            "+sbwt none +sbwtdcpu none +sbwtdio none +Bi -kernel inet_dist_use_interface {127,0,0,1}";

    private final Path home = home();
    private final Path directory;
    private final boolean temporary;
    private final int port = Ports.choose(0);
    private final int tlsPort = Ports.choose(0);
    private final int epmdPort = Ports.choose(0);
    private final int distributionPort = Ports.choose(0);
    private @Nullable Daemon epmd;
    private @Nullable Daemon node;

    private record Daemon(Process process, Process watchdog) {
        void kill() {
            watchdog.destroyForcibly().onExit().join();
            process.destroyForcibly().onExit().join();
        }
    }

    private RabbitMqBroker(@Nullable Path directory) {
        this.directory = Directories.open(directory, "rabbitmq").toAbsolutePath();
        this.temporary = directory == null;
    }

    /** The installation. If it is missing, the {@link IllegalStateException} tells how to install it. */
    public static Path home() {
        Path home = MySql.cache().resolve("ee-outbox/rabbitmq-4.2");
        if (!Files.exists(home.resolve("installed"))) {
            throw new IllegalStateException("RabbitMQ is not installed in " + home + "; run bin/install-rabbitmq");
        }
        return home;
    }

    /**
     * Starts a node; blocks until it accepts connections.
     *
     * @param directory keeps the data and the logs; {@code null} for a temporary one
     * @param settings lines for rabbitmq.conf, such as {@code max_message_size = 65536}
     */
    public static RabbitMqBroker startIn(@Nullable Path directory, String... settings) {
        RabbitMqBroker broker = new RabbitMqBroker(directory);
        try {
            broker.configure(settings);
            // Otherwise the node would start a port mapper that outlives it.
            broker.epmd = broker.daemon("bin/epmd");
            broker.start();
            return broker;
        } catch (IOException | RuntimeException e) {
            broker.close();
            throw new IllegalStateException("Cannot start RabbitMQ: " + e.getMessage(), e);
        }
    }

    /** The port without TLS. */
    @Override
    public int port() {
        return port;
    }

    /** The address of {@link #port}, with the credentials. */
    public String uri() {
        return "amqp://" + USER + ":" + PASSWORD + "@127.0.0.1:" + port;
    }

    /** The TLS port, which demands the client certificate in {@link #keyStore}. */
    public int tlsPort() {
        return tlsPort;
    }

    /** The node's self-signed certificate, for the name {@code localhost} only, as PEM. */
    public Path certificate() {
        return directory.resolve("certificate.pem");
    }

    /** A client certificate, as PKCS12 with {@link #PASSWORD}. */
    public Path keyStore() {
        return directory.resolve("client.p12");
    }

    /** The log of all the node's runs. */
    public Path log() {
        return directory.resolve("rabbitmq-server.log");
    }

    /** The process id of the running node. */
    @Override
    public long pid() {
        return Objects.requireNonNull(node, "RabbitMQ is not running").process().pid();
    }

    /** Starts the node again, with its data and ports. Does nothing if it runs. */
    @Override
    public void start() {
        if (node != null) {
            return;
        }
        node = daemon("lib/rabbitmq/sbin/rabbitmq-server");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!listens(port) || !listens(tlsPort)) {
            if (endsWithin(node.process(), Duration.ofMillis(100)) || System.nanoTime() - deadline > 0) {
                kill();
                throw new IllegalStateException(
                        "RabbitMQ did not start; the end of its log:\n" + LogTail.last(log(), 30));
            }
        }
    }

    /**
     * Flushes the node's registry of quorum queues. Without that, RabbitMQ 4.2.5 may not recover a queue that was created
     * just before a {@link #kill}.
     */
    public void syncQueueRegistry() {
        control("eval", "[dets:sync(Table) || Table <- dets:all()].");
    }

    /** SIGKILL. */
    @Override
    public void kill() {
        if (node != null) {
            node.kill();
            node = null;
        }
    }

    /** SIGSTOP. */
    public void freeze() {
        run("/bin/sh", "-c", "kill -s STOP " + pid());
    }

    /** SIGCONT. */
    public void thaw() {
        run("/bin/sh", "-c", "kill -s CONT " + pid());
    }

    /** Runs {@code rabbitmqctl} on this node. */
    public void control(String... arguments) {
        run("lib/rabbitmq/sbin/rabbitmqctl", arguments);
    }

    @Override
    public void close() {
        kill();
        if (epmd != null) {
            epmd.kill();
        }
        if (temporary) {
            Directories.delete(directory);
        }
    }

    private void configure(String... settings) throws IOException {
        String request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes ";
        for (String command : List.of(
                request
                        + "-subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout key.pem -out certificate.pem",
                request + "-subj /CN=client -addext basicConstraints=CA:FALSE -CA certificate.pem -CAkey key.pem"
                        + " -keyout client-key.pem -out client.pem",
                "pkcs12 -export -in client.pem -inkey client-key.pem -out client.p12 -passout pass:" + PASSWORD)) {
            run("bin/openssl", command.split(" ", -1));
        }
        List<String> lines = new ArrayList<>(List.of(
                "listeners.tcp.1 = 127.0.0.1:" + port,
                "listeners.ssl.1 = 127.0.0.1:" + tlsPort,
                "ssl_options.cacertfile = " + certificate(),
                "ssl_options.certfile = " + certificate(),
                "ssl_options.keyfile = " + directory.resolve("key.pem"),
                "ssl_options.verify = verify_peer",
                "ssl_options.fail_if_no_peer_cert = true",
                "default_user = " + USER,
                "default_pass = " + PASSWORD));
        lines.addAll(List.of(settings));
        Files.write(directory.resolve("rabbitmq.conf"), lines);
        Files.writeString(directory.resolve("plugins"), "[].\n");
    }

    private Daemon daemon(String program) {
        Process process = launch(program);
        try {
            return new Daemon(process, Watchdog.start(process));
        } catch (IOException e) {
            process.destroyForcibly();
            throw new UncheckedIOException("Cannot start a watchdog for " + program, e);
        }
    }

    private void run(String program, String... arguments) {
        Process process = launch(program, arguments);
        if (!endsWithin(process, TIMEOUT) || process.exitValue() != 0) {
            process.destroyForcibly();
            throw new IllegalStateException(program + " failed:\n" + LogTail.last(fileOf(program, ".log"), 30));
        }
    }

    private Process launch(String program, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(home.resolve(program).toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(fileOf(program, ".log").toFile()));
        builder.command().addAll(List.of(arguments));
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("RABBITMQ_") || name.startsWith("ERL_"));
        environment.put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        environment.put("HOME", directory.toString());
        environment.put("ERL_FLAGS", ERLANG_FLAGS);
        environment.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        environment.put("ERL_EPMD_PORT", Integer.toString(epmdPort));
        environment.put("RABBITMQ_DIST_PORT", Integer.toString(distributionPort));
        environment.put("RABBITMQ_NODENAME", "outbox@localhost");
        environment.put("RABBITMQ_LOGS", "-");
        Map.of(
                        "CONFIG_FILE",
                        "rabbitmq.conf",
                        "ENABLED_PLUGINS_FILE",
                        "plugins",
                        "MNESIA_BASE",
                        "data",
                        "LOG_BASE",
                        "log")
                .forEach((name, file) -> environment.put(
                        "RABBITMQ_" + name, directory.resolve(file).toString()));
        // Makes the start script replace itself with the node, so that signals reach it.
        environment.put("RUNNING_UNDER_SYSTEMD", "true");
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot run " + program, e);
        }
    }

    private Path fileOf(String program, String extension) {
        return directory.resolve(Path.of(program).getFileName() + extension);
    }

    private static boolean listens(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean endsWithin(Process process, Duration timeout) {
        return process.onExit()
                .thenApply(ended -> true)
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
