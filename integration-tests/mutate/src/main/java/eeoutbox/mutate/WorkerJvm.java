package eeoutbox.mutate;

import eeoutbox.mutate.TestReply.Ending;
import java.io.File;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A JVM that runs the tests of one module on request, started as Maven would start it. Not thread-safe. */
final class WorkerJvm implements AutoCloseable {

    /** Allowed on top of the first request's limit, for loading classes and starting databases. */
    private static final int START_MILLIS = 30_000;

    /** How long an interrupted test may take to end before its JVM is given up. */
    private static final int INTERRUPT_MILLIS = 20_000;

    /** Named as text, since only the test JVM has the JUnit classes that it needs. */
    private static final String MAIN_CLASS = "eeoutbox.mutate.MutantWorker";

    private final Process process;
    private final Socket socket;
    private final ObjectOutputStream out;
    private final ObjectInputStream in;
    private boolean cold = true;

    /** The JVM's arguments and log go into {@code folder}. */
    WorkerJvm(TestLaunch launch, Path agent, Path folder) throws IOException {
        Path log = Files.createDirectories(folder).resolve("log");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> arguments = new ArrayList<>(launch.options());
            // Like Failsafe's forks, JVMs that run at once must not unpack MariaDB into the same folder.
            arguments.add("-Doutbox.tests.mariadb=" + folder.resolve("mariadb"));
            arguments.addAll(List.of("-ea", "-Xmx2g", "-javaagent:" + agent));
            arguments.addAll(List.of("-cp", String.join(File.pathSeparator, launch.classPath())));
            arguments.addAll(List.of(MAIN_CLASS, String.valueOf(server.getLocalPort())));
            Path file = Files.write(
                    folder.resolve("arguments"),
                    arguments.stream().map(WorkerJvm::quoted).toList());
            process = new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "@" + file)
                    .directory(new File(launch.directory()))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            server.setSoTimeout(2 * START_MILLIS);
            try {
                socket = server.accept();
            } catch (SocketTimeoutException e) {
                process.destroyForcibly();
                throw new MutateException("a test JVM did not start; see " + log);
            }
        }
        socket.setTcpNoDelay(true);
        out = new ObjectOutputStream(socket.getOutputStream());
        in = new ObjectInputStream(socket.getInputStream());
    }

    /** Runs the tests until one fails or takes longer than the limit. */
    TestReply run(List<String> tests, @Nullable MutantCode mutant, long limitMillis) {
        String running = null;
        try {
            long limit = limitMillis + (cold ? START_MILLIS : 0);
            socket.setSoTimeout((int) limit + INTERRUPT_MILLIS);
            cold = false;
            out.writeObject(new TestRequest(tests, mutant, limit));
            out.reset();
            out.flush();
            while (true) {
                Object message = in.readObject();
                if (message instanceof TestReply reply) {
                    return reply;
                }
                running = message.equals("") ? null : (String) message;
            }
        } catch (SocketTimeoutException e) {
            return new TestReply(Ending.HUNG, running, "hung", true);
        } catch (IOException | ClassNotFoundException e) {
            return new TestReply(Ending.JVM_ENDED, running, "the JVM ended", true);
        }
    }

    /** Lets the shutdown hooks stop the databases. After a forced end, the lab's watchdogs do that. */
    @Override
    public void close() {
        try (socket) {
            process.getOutputStream().close();
            process.waitFor(5, TimeUnit.SECONDS);
        } catch (IOException e) {
            System.err.println("mutate: ending a test JVM by force: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }

    private static String quoted(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
