package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.eeoutbox.faults.Downstream.Call;
import org.eeoutbox.faults.Misbehaviour.Kind;
import org.eeoutbox.faults.Script.Incident;
import org.junit.jupiter.api.Test;

class ScriptTest {

    private static final long SEED = 7;
    private static final List<Call> CALLS = calls("s-a1");

    private final Script script = new Script(SEED, "s-", true);

    @Test
    void theSeedDeterminesEveryKindOfMisbehaviour() {
        assertThat(kinds(SEED, CALLS))
                .contains(Kind.values())
                .isEqualTo(kinds(SEED, CALLS))
                .isNotEqualTo(kinds(SEED + 1, CALLS));
    }

    @Test
    void aRefusedCallIsNoExcuseForAQuarantine() throws Exception {
        Call call = new Call(Consumers.SHIPPING, "s-probe1", "key", true, false);
        script.service().setRefusing(true);

        assertThat(script.respond(call)).isEqualTo("throw");
        assertThat(script.service().refused()).containsExactly("key");
        assertThat(script.misbehavedKeys()).isEmpty();
    }

    @Test
    void probesAreHealthy() {
        assertThat(kinds(SEED, calls(new Probes("s-", List.of()).accounts().get(0))))
                .containsOnly(Kind.NONE);
    }

    @Test
    void aTransientFailureEndsByItself() throws Exception {
        Call call = first(Kind.LEAVE_OPEN);
        for (int i = 0; i < Misbehaviour.of(SEED, call).failures(); i++) {
            assertThat(script.respond(call)).isEqualTo("leave-open");
        }
        assertThat(script.respond(call)).isEqualTo("succeed");
    }

    @Test
    void aRequestedRetryOutlastsTheAttemptsAndExcusesNoQuarantine() throws Exception {
        for (int i = 0; i <= Consumers.ATTEMPTS; i++) {
            assertThat(script.respond(first(Kind.RETRY_AFTER))).isEqualTo("retry-after");
        }
        assertThat(script.respond(first(Kind.PERMANENT))).isEqualTo("permanent");
        assertThat(script.misbehavedKeys())
                .containsExactly(first(Kind.PERMANENT).key());
    }

    @Test
    void aHangLastsUntilItIsResolved() throws Exception {
        FutureTask<String> response = new FutureTask<>(() -> script.respond(first(Kind.HANG)));
        new Thread(response).start();
        await().until(() -> !script.unresolved().isEmpty());
        assertThat(response).isNotDone();
        script.unresolved().forEach(Incident::resolve);
        assertThat(response.get()).isEqualTo("succeed");
    }

    @Test
    void anOutageHoldsOnlyShippingsCallsAndThenFailsThem() throws Exception {
        Call shipping = new Call(Consumers.SHIPPING, "s-probe0", "s-1", true, false);
        script.service().hang();
        FutureTask<String> response = new FutureTask<>(() -> script.respond(shipping));
        new Thread(response).start();
        await().until(() -> script.service().calls() == 1);
        assertThat(script.respond(new Call(Consumers.BILLING, "s-probe0", "s-1", true, false)))
                .isEqualTo("succeed");
        assertThat(response).isNotDone();
        script.service().failFor(Duration.ZERO);
        assertThat(response.get()).isEqualTo("throw");
        assertThat(script.respond(shipping)).isEqualTo("succeed");
        assertThat(script.misbehavedKeys()).containsExactly("s-1");
    }

    @Test
    void aBrokenEventNeedsAResolutionAndAPoisonEventARepair() throws Exception {
        Call broken = first(Kind.BROKEN);
        Call poison = first(Kind.POISON);
        assertThat(script.respond(broken)).isEqualTo("throw");
        assertThat(script.respond(poison)).isEqualTo("throw");
        script.unresolved().forEach(Incident::resolve);
        assertThat(script.respond(broken)).isEqualTo("succeed");
        assertThat(script.respond(poison)).isEqualTo("throw");
        assertThat(script.respond(new Call(poison.consumer(), poison.account(), poison.key(), true, true)))
                .isEqualTo("succeed");
    }

    private static List<Call> calls(String account) {
        return IntStream.range(0, 3_000)
                .mapToObj(i -> new Call(Consumers.OF_LEDGER.get(i % 2), account, "s-" + i, true, false))
                .toList();
    }

    private static List<Kind> kinds(long seed, List<Call> calls) {
        return calls.stream().map(call -> Misbehaviour.of(seed, call).kind()).toList();
    }

    private static Call first(Kind kind) {
        return CALLS.get(kinds(SEED, CALLS).indexOf(kind));
    }
}
