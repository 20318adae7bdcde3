package eeoutbox.mutate;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The exclusive use of a test JVM, which may have run other tests and mutants before. */
interface JvmLease extends AutoCloseable {

    /** Runs the tests until one fails or takes longer than the limit. A JVM that is lost is replaced. */
    TestReply run(List<String> tests, @Nullable MutantCode mutant, long limitMillis);

    /** Makes the next run start a new JVM. */
    void restart();

    @Override
    void close();
}
