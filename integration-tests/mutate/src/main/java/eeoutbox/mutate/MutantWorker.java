package eeoutbox.mutate;

import eeoutbox.mutate.TestReply.Ending;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Objects;
import java.util.Timer;
import java.util.TimerTask;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * The main class of a {@link WorkerJvm}. For each request it sends the id of each test as that starts, and then a
 * {@link TestReply}. It exits when its standard input ends, so that it cannot outlive {@code bin/mutate}.
 */
public final class MutantWorker implements TestExecutionListener {

    private final TestRequest request;
    private final ObjectOutputStream out;
    private @Nullable String running;
    private @Nullable String failed;
    private @Nullable Throwable failure;
    private final Timer timer = new Timer("mutate-limit", true);
    private @Nullable TimerTask alarm;
    private volatile boolean interrupted;

    private MutantWorker(TestRequest request, ObjectOutputStream out) {
        this.request = request;
        this.out = out;
    }

    public static void main(String[] port) throws Exception {
        InputStream parent = System.in;
        System.setIn(InputStream.nullInputStream());
        new Thread(() -> exitAtEndOf(parent), "mutate-parent").start();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(port[0]))) {
            socket.setTcpNoDelay(true);
            ObjectOutputStream out = new ObjectOutputStream(socket.getOutputStream());
            ObjectInputStream in = new ObjectInputStream(socket.getInputStream());
            while (true) {
                MutantWorker worker = new MutantWorker((TestRequest) in.readObject(), out);
                worker.send(worker.run());
            }
        } catch (IOException | RuntimeException | Error e) {
            System.err.println("mutate: the worker ends");
            e.printStackTrace();
        } finally {
            System.exit(0);
        }
    }

    private static void exitAtEndOf(InputStream parent) {
        try {
            parent.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            System.err.println("mutate: lost the parent process: " + e);
        }
        System.exit(0);
    }

    private TestReply run() throws Exception {
        MutantCode mutant = request.mutant();
        System.out.println("mutate: " + (mutant == null ? "no mutant" : mutant.className() + ":" + mutant.line()));
        if (mutant != null) {
            try {
                MutantSwap.installed().insert(mutant);
            } catch (IOException | LinkageError e) {
                return new TestReply(Ending.ERROR, null, String.valueOf(e.getMessage()), false);
            }
        }
        StopAfterFailure.FAILED.set(false);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(request.tests().stream()
                                        .map(DiscoverySelectors::selectUniqueId)
                                        .toList())
                                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                                // Ignores tests that have been deleted since the recording.
                                .configurationParameter("junit.platform.discovery.listener.default", "logging")
                                .build(),
                        this);
        timer.cancel();
        Thread.interrupted(); // A test may have left the flag set.
        boolean reached = mutant != null && MutantSwap.installed().remove(mutant);
        if (failure == null) {
            return new TestReply(Ending.PASSED, null, "", reached);
        }
        failure.printStackTrace();
        String cause =
                interrupted ? "Timeout of bin/mutate" : failure.getClass().getSimpleName();
        return new TestReply(cause.contains("Timeout") ? Ending.WAIT_EXPIRED : Ending.FAILED, failed, cause, reached);
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        if (request.tests().contains(node.getUniqueId())) {
            running = node.getUniqueId();
            send(node.getUniqueId());
            Thread test = Thread.currentThread();
            interrupted = false;
            alarm = new TimerTask() {
                @Override
                public void run() {
                    interrupted = true;
                    AwaitilityInterrupts.overdue = test;
                    test.interrupt();
                }
            };
            timer.schedule(alarm, request.limitMillis());
        }
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        if (failure == null && result.getStatus() == TestExecutionResult.Status.FAILED) {
            failure = result.getThrowable().orElseGet(AssertionError::new);
            failed = running;
            StopAfterFailure.FAILED.set(true);
        }
        if (alarm != null && Objects.equals(running, node.getUniqueId())) {
            alarm.cancel();
            AwaitilityInterrupts.overdue = null;
            running = null;
            send("");
        }
    }

    private void send(Object message) {
        try {
            out.writeObject(message);
            out.reset();
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
