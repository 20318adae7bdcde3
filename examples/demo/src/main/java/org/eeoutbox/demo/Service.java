package org.eeoutbox.demo;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.eeoutbox.lab.PayaraMicro;
import org.eeoutbox.lab.PayaraMicroBuilder;

/** One application in a Payara Micro of its own, with a database of its own. Not thread-safe. */
final class Service implements AutoCloseable {

    private static final Duration BOOT_LIMIT = Duration.ofMinutes(10);

    private final PayaraMicro server;
    private final String probe;
    private final Consumer<String> stages;

    /**
     * What to run.
     *
     * @param name of the application, its WAR and its database
     * @param war the application
     * @param port of HTTP; 0 for a free one
     * @param probe a path below {@code api/} that answers once the application is there
     * @param needs what has to be on the server before
     */
    record Application(String name, Path war, int port, String probe, Consumer<PayaraMicroBuilder> needs) {}

    private Service(PayaraMicro server, String probe, Consumer<String> stages) {
        this.server = server;
        this.probe = probe;
        this.stages = stages;
    }

    /** Starts the server; {@link #awaitReady} waits for the application. */
    static Service start(
            Application application,
            Path directory,
            Database.Running data,
            Map<String, String> messaging,
            Consumer<String> stages) {
        PayaraMicroBuilder builder = PayaraMicro.builder()
                .directory(directory.resolve("payara-" + application.name()))
                .port(application.port())
                .jvmArgument("-Xmx640m")
                // On few cores the second compiler takes more time than it gives back in a run of minutes.
                .jvmArgument("-XX:TieredStopAtLevel=1");
        messaging.forEach(builder::systemProperty);
        data.resource().accept(builder);
        application.needs().accept(builder);
        builder.deploy(application.war(), "/");
        return new Service(builder.start(), application.probe(), stages);
    }

    Service awaitReady() {
        server.awaitReady(api().resolve(probe), BOOT_LIMIT, stages.andThen(this::checkDeployment));
        return this;
    }

    /** Payara Micro keeps running without an application whose archive it cannot read. */
    private void checkDeployment(String logLine) {
        if (logLine.contains("Exception while deploying the app [") && logLine.contains("] : ")) {
            throw new IllegalStateException(logLine.strip() + " (see " + server.log() + ")");
        }
    }

    URI api() {
        return server.uri().resolve("api/");
    }

    /** Ends the process with SIGKILL. */
    void kill() {
        server.kill();
    }

    /** Runs it again, after it was killed. */
    void restart() {
        server.start();
    }

    @Override
    public void close() {
        server.close();
    }
}
