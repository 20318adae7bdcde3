package eeoutbox.mutate;

import static org.assertj.core.api.Assertions.assertThat;

import eeoutbox.mutate.TestReply.Ending;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KillCheckTest {

    private static final MutantCode MUTANT = new MutantCode("a/A", 1, new byte[0], new byte[0]);

    private final KillCheck check = new KillCheck();

    @Test
    void aTestThatFailsOnlyWithTheMutantKillsIt() {
        TestReply reply =
                run((test, mutated, runsInJvm) -> mutated && test.equals("b") ? Ending.FAILED : Ending.PASSED);

        assertThat(reply.ending()).isEqualTo(Ending.FAILED);
        assertThat(reply.test()).isEqualTo("b");
    }

    @Test
    void aTestThatAlwaysFailsIsSetAsideAndTheNextOneStillRuns() {
        TestReply reply =
                run((test, mutated, runsInJvm) -> mutated || test.equals("a") ? Ending.FAILED : Ending.PASSED);

        assertThat(reply.test()).isEqualTo("b");
        assertThat(check.broken).containsExactly("a");
    }

    @Test
    void oneTimeoutOnALoadedMachineIsNoKill() {
        List<Ending> once = new ArrayList<>(List.of(Ending.HUNG));

        TestReply reply = run((test, mutated, runsInJvm) -> once.isEmpty() ? Ending.PASSED : once.remove(0));

        assertThat(reply.passed()).isTrue();
    }

    @Test
    void aTestThatPassesOnlyInANewJvmIsNoKill() {
        TestReply reply = run((test, mutated, runsInJvm) -> runsInJvm > 0 ? Ending.FAILED : Ending.PASSED);

        assertThat(reply.passed()).isTrue();
        assertThat(check.broken).isEmpty();
    }

    @Test
    void aMutantThatHangsTwiceIsKilled() {
        TestReply reply = run((test, mutated, runsInJvm) -> mutated ? Ending.HUNG : Ending.PASSED);

        assertThat(reply.ending()).isEqualTo(Ending.HUNG);
    }

    private interface Behaviour {
        Ending of(String test, boolean mutated, int runsInJvm);
    }

    private TestReply run(Behaviour behaviour) {
        JvmLease jvm = new JvmLease() {
            private int runs;

            @Override
            public TestReply run(List<String> tests, MutantCode mutant, long limitMillis) {
                for (String test : tests) {
                    Ending ending = behaviour.of(test, mutant != null, runs++);
                    if (ending != Ending.PASSED) {
                        return new TestReply(ending, test, "", mutant != null);
                    }
                }
                return new TestReply(Ending.PASSED, null, "", mutant != null);
            }

            @Override
            public void restart() {
                runs = 0;
            }

            @Override
            public void close() {}
        };
        return check.run(jvm, List.of("a", "b"), MUTANT, 1000);
    }
}
