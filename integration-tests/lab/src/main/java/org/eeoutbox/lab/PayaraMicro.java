package org.eeoutbox.lab;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A Payara Micro server in a JVM of its own, without clustering. {@link #start()} after {@link #stop()} or
 * {@link #kill()} runs it again with identical arguments. Not thread-safe.
 */
public final class PayaraMicro implements AppServer {

    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration DEPLOYMENT_TIMEOUT = Duration.ofMinutes(5);
    private static final String REASON = "the app : ";

    private final Path directory;
    private final boolean temporary;
    private final int port;
    private final Function<Path, ChildJvm> startWithLog;
    private ChildJvm process;
    private LogTail tail;

    PayaraMicro(Path directory, boolean temporary, int port, Function<Path, ChildJvm> startWithLog) {
        this.directory = directory;
        this.temporary = temporary;
        this.port = port;
        this.startWithLog = startWithLog;
    }

    /**
     * The way to a server.
     *
     * @return a new builder
     */
    public static PayaraMicroBuilder builder() {
        return new PayaraMicroBuilder();
    }

    @Override
    public URI uri() {
        return URI.create("http://127.0.0.1:" + port + "/");
    }

    @Override
    public Path log() {
        return directory.resolve("payara.log");
    }

    /**
     * The server's process id.
     *
     * @return the id of the present or the last run
     */
    @Override
    public long pid() {
        return process.pid();
    }

    /**
     * Whether the process lives.
     *
     * @return {@code false} once it has ended
     */
    public boolean isAlive() {
        return process.isAlive();
    }

    /**
     * Starts the process and returns at once; see {@link #awaitReady(URI, Duration)}.
     *
     * @throws IllegalStateException if it runs already
     */
    public void start() {
        if (process != null && process.isAlive()) {
            throw new IllegalStateException("The server on port " + port + " runs already; stop or kill it first");
        }
        Path root = directory.resolve("root");
        Directories.delete(root);
        tail = new LogTail(log());
        process = startWithLog.apply(log());
    }

    /**
     * Waits until the address answers with a status of 200 to 299.
     *
     * @param address what to ask
     * @param limit how long to wait at most
     * @throws IllegalStateException if the process ends before, an application cannot be deployed, or the time is up
     */
    public void awaitReady(URI address, Duration limit) {
        awaitReady(address, limit, line -> {});
    }

    /**
     * Waits like {@link #awaitReady(URI, Duration)} and hands over the lines of the log meanwhile.
     *
     * @param address what to ask
     * @param limit how long to wait at most
     * @param progress called by this thread with every new line of the log
     * @throws IllegalStateException if the process ends before, an application cannot be deployed, or the time is up
     */
    public void awaitReady(URI address, Duration limit, Consumer<String> progress) {
        HttpClient client = Http.client();
        HttpRequest request =
                HttpRequest.newBuilder(address).timeout(Duration.ofSeconds(5)).build();
        long deadline = System.nanoTime() + limit.toNanos();
        while (!answers(client, request)) {
            tail.read(line -> {
                progress.accept(line);
                refuseFailure(line);
            });
            if (!process.isAlive()) {
                throw failure("ended");
            }
            if (System.nanoTime() - deadline > 0) {
                throw failure("did not answer " + address + " within " + limit.toSeconds() + " s");
            }
        }
        tail.read(progress);
    }

    /** Needs {@link PayaraMicroBuilder#autodeploy()}. Throws at the first error, without waiting for the cleanup. */
    @Override
    public void deploy(Path war) throws IOException {
        drop(war);
        await(() -> Files.exists(autodeployed(war, "_deployed")), "deploy " + war);
    }

    /** Needs {@link PayaraMicroBuilder#autodeploy()}. */
    @Override
    public boolean tryDeploy(Path war) throws IOException {
        drop(war);
        Path deployed = autodeployed(war, "_deployed");
        ServerProcess.await(
                this,
                "the deployment of " + war,
                () -> Files.exists(deployed) || Files.exists(autodeployed(war, "_deployFailed")));
        // Later waits must not report this deployment's errors.
        tail = new LogTail(log());
        return Files.exists(deployed);
    }

    private void drop(Path war) throws IOException {
        await(() -> logText().contains(" ready in "), "start");
        Path copy = Files.copy(war, directory.resolve("deploying.tmp"));
        Files.move(copy, Directories.createParent(autodeployed(war, "")));
    }

    @Override
    public void undeploy(Path war) throws IOException {
        Files.delete(autodeployed(war, ""));
        if (!Files.deleteIfExists(autodeployed(war, "_deployFailed"))) {
            await(() -> Files.exists(autodeployed(war, "_undeployed")), "undeploy " + war);
        }
    }

    private Path autodeployed(Path war, String suffix) {
        return directory.resolve("root/autodeploy").resolve(war.getFileName() + suffix);
    }

    private void await(ServerProcess.Condition done, String action) throws IOException {
        long deadline = System.nanoTime() + DEPLOYMENT_TIMEOUT.toNanos();
        while (!done.holds()) {
            tail.read(this::refuseFailure);
            if (!process.isAlive() || System.nanoTime() - deadline > 0) {
                throw failure("did not " + action);
            }
            pause();
        }
    }

    /** Stops the server in good order. */
    public void stop() {
        process.stop();
    }

    @Override
    public void kill() {
        process.kill();
    }

    /** Freezes the server with SIGSTOP; its connections stay open. */
    public void freeze() {
        process.signal("STOP");
    }

    /** Lets a frozen server go on. */
    public void thaw() {
        process.signal("CONT");
    }

    /** Stops the server and deletes its files, unless a directory was given. */
    @Override
    public void close() {
        stop();
        if (temporary) {
            Directories.delete(directory);
        }
    }

    /** Payara Micro goes on without an application that it could not deploy; nobody here wants to wait for that. */
    private void refuseFailure(String line) {
        if (line.contains("Exception while") && line.contains(REASON)) {
            throw new IllegalStateException("Payara Micro could not deploy the application: "
                    + line.substring(line.indexOf(REASON) + REASON.length()) + " (see " + log() + ")");
        }
    }

    private IllegalStateException failure(String what) {
        return new IllegalStateException(
                "Payara Micro " + what + "; the end of " + log() + ":\n" + LogTail.last(log(), 40));
    }

    private static boolean answers(HttpClient client, HttpRequest request) {
        try {
            int status =
                    client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
            if (status / 100 == 2) {
                return true;
            }
        } catch (IOException e) {
            // Not up yet.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for Payara Micro", e);
        }
        pause();
        return false;
    }

    private static void pause() {
        try {
            Thread.sleep(POLL.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
