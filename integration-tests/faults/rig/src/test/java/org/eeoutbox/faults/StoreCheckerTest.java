package org.eeoutbox.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eeoutbox.faults.StoreChecker.Watch;
import org.eeoutbox.faults.StoreRows.Effect;
import org.eeoutbox.faults.StoreRows.Entry;
import org.eeoutbox.faults.StoreRows.Event;
import org.eeoutbox.faults.StoreVerdict.Finding;
import org.eeoutbox.faults.StoreVerdict.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Corrupts a good run, in which all tenants use the account {@code a} and the store t1 is unavailable until second 20. */
class StoreCheckerTest {

    private static final Watch WATCH = new Watch("t1", at(10), at(15), at(20));
    private static final String PUBLISHED = "outbox_published";

    private final StoreRows withoutTenant = empty("default");
    private final StoreRows t1 = store("t1", 1, 25);
    private final StoreRows t2 = store("t2", 1, 12);
    private final StoreRows t3 = store("t3", 1, 12);

    @Test
    void acceptsAGoodRun() {
        assertThat(verdict()).isEqualTo(new StoreVerdict(12, 12, 3, 4, Duration.ofSeconds(2), List.of()));
        assertThat(verdict().plus(verdict()).counts())
                .isEqualTo("events=24 effects=24 lost=0 repeated=0 misordered=0 wrong-tenant=0 phantom=0 left-over=0"
                        + " stalled=0 untested=0 parked=6 moved-during-outage=8 slowest-ms=2000");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void findsALostEffect(int effect) {
        t1.effects().remove(effect);
        assertThat(violations()).containsExactly(Kind.LOST);
    }

    @Test
    void findsARepeatedEffect() {
        t2.effects().add(t2.effects().get(0));
        assertThat(violations()).containsExactly(Kind.REPEATED);
    }

    @Test
    void findsAnEffectAfterItsSuccessors() {
        Collections.swap(t3.effects(), 1, 3);
        assertThat(violations()).containsExactly(Kind.MISORDERED);
    }

    @Test
    void findsAnEffectInAnotherTenant() {
        t2.effects().add(t1.effects().remove(0));
        assertThat(violations()).containsExactly(Kind.LOST, Kind.WRONG_TENANT);
    }

    @Test
    void findsAnEffectInTheDefaultStore() {
        withoutTenant.effects().add(t1.effects().get(0));
        assertThat(violations()).containsExactly(Kind.WRONG_TENANT);
    }

    @Test
    void findsAParkedCopyInAnotherStore() {
        t2.events().add(t1.events().get(0));
        assertThat(violations()).containsExactly(Kind.WRONG_TENANT);
    }

    @Test
    void findsAnEntryInAnotherStore() {
        withoutTenant.entries().add(t1.entries().get(0));
        assertThat(violations()).contains(Kind.WRONG_TENANT);
    }

    @Test
    void findsTheEffectOfARollback() {
        t2.effects().add(new Effect("local", "t2", "a", "rolled-back", at(30)));
        assertThat(violations()).containsExactly(Kind.PHANTOM);
    }

    @Test
    void findsAnEventThatIsStillInTheOutbox() {
        t1.events().add(new Event("remote@shipping", "t1/a", 1, "outbox_quarantine", at(1)));
        assertThat(violations()).containsExactly(Kind.LEFT_OVER);
    }

    @Test
    void findsAStoreThatPublishedOnlyAfterTheOutage() {
        t3.events().set(4, new Event("remote", "t3/a", 2, PUBLISHED, at(20)));
        assertThat(violations()).containsExactly(Kind.STALLED);
    }

    @Test
    void findsAStoreThatConsumedOnlyAfterTheOutage() {
        t3.effects().set(3, new Effect("remote", "t3", "a", "t3-2", at(20)));
        assertThat(violations()).containsExactly(Kind.STALLED);
    }

    @Test
    void findsAStoreThatCouldNotCommitDuringTheOutage() {
        assertThat(violations(t1, t2, store("t3", 1, 25))).containsExactly(Kind.STALLED);
    }

    @Test
    void rejectsARunWhoseOutageHadNoEffect() {
        assertThat(violations(store("t1", 1, 12), t2, t3)).containsExactly(Kind.UNTESTED);
    }

    @Test
    void rejectsARunWithoutParking() {
        t2.events().removeIf(Event::isParkedCopy);
        assertThat(violations()).containsExactly(Kind.UNTESTED);
    }

    private StoreVerdict verdict() {
        return StoreChecker.check(List.of(withoutTenant, t1, t2, t3), WATCH);
    }

    private List<Kind> violations() {
        return violations(withoutTenant, t1, t2, t3);
    }

    private static List<Kind> violations(StoreRows... stores) {
        return StoreChecker.check(List.of(stores), WATCH).findings().stream()
                .map(Finding::kind)
                .toList();
    }

    /** A parked copy, and an entry at each of the seconds, which is published a second later and consumed after another. */
    private static StoreRows store(String tenant, int... seconds) {
        StoreRows rows = empty(tenant);
        rows.events().add(new Event("local@billing", tenant + "/a", 1, PUBLISHED, at(2)));
        for (int second : seconds) {
            int number = rows.entries().size() + 1;
            String key = tenant + "-" + number;
            rows.entries().add(new Entry(tenant, "a", number, key, at(second)));
            for (String channel : StoreRows.CHANNELS) {
                rows.events().add(new Event(channel, tenant + "/a", number, PUBLISHED, at(second + 1)));
                rows.effects().add(new Effect(channel, tenant, "a", key, at(second + 2)));
            }
        }
        return rows;
    }

    private static StoreRows empty(String store) {
        return new StoreRows(store, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    private static Instant at(int second) {
        return Instant.ofEpochSecond(second);
    }
}
