package eeoutbox.mutate;

import eeoutbox.mutate.TestReply.Ending;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Keeps the most recently used test JVMs for the next mutants, since starting one costs more than most tests. */
final class WorkerPool implements AutoCloseable {

    private static final int MAX_IDLE = 8;

    private record IdleJvm(TestLaunch launch, WorkerJvm jvm) {}

    private final List<IdleJvm> idle = new ArrayList<>();
    private final AtomicInteger started = new AtomicInteger();
    private final Path agent;
    private final Path folder;

    WorkerPool(Path agent, Path folder) {
        this.agent = agent;
        this.folder = folder;
    }

    JvmLease lease(TestLaunch launch) {
        return new JvmLease() {
            private @Nullable WorkerJvm jvm = take(launch);

            @Override
            public TestReply run(List<String> tests, @Nullable MutantCode mutant, long limitMillis) {
                WorkerJvm used = jvm == null ? start(launch) : jvm;
                jvm = used;
                TestReply reply = used.run(tests, mutant, limitMillis);
                if (reply.lostJvm() || reply.ending() == Ending.ERROR) {
                    restart();
                }
                return reply;
            }

            @Override
            public void restart() {
                if (jvm != null) {
                    jvm.close();
                    jvm = null;
                }
            }

            @Override
            public void close() {
                IdleJvm oldest = jvm == null ? null : keep(new IdleJvm(launch, jvm));
                if (oldest != null) {
                    oldest.jvm().close();
                }
            }
        };
    }

    private WorkerJvm start(TestLaunch launch) {
        String name =
                started.incrementAndGet() + "-" + Path.of(launch.directory()).getFileName();
        try {
            return new WorkerJvm(launch, agent, folder.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized @Nullable WorkerJvm take(TestLaunch launch) {
        for (int i = idle.size() - 1; i >= 0; i--) {
            if (idle.get(i).launch().equals(launch)) {
                return idle.remove(i).jvm();
            }
        }
        return null;
    }

    /** Returns the JVM that has to make room. */
    private synchronized @Nullable IdleJvm keep(IdleJvm jvm) {
        idle.add(jvm);
        return idle.size() > MAX_IDLE ? idle.remove(0) : null;
    }

    @Override
    public synchronized void close() {
        idle.forEach(each -> each.jvm().close());
        idle.clear();
    }
}
