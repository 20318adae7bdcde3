package org.eeoutbox.tests.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.transaction.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.eeoutbox.Inbox.Outcome;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.OutboxTransactionRequiredException;
import org.eeoutbox.ReceivedEvent;
import org.junit.jupiter.api.Test;

/** An effect and its key commit together, and only once. */
interface InboxEffectContract extends InboxFixture {

    Billing billing();

    @Test
    default void oneUuidFromTwoSourcesHasTwoEffects() {
        String id = unique();
        List<String> effects = new ArrayList<>();
        for (String source : List.of("/payments", "/shipping", "/payments", "/shipping")) {
            ReceivedEvent event = ReceivedEvent.ofCloudEvent(Map.of("id", id, "source", source)::get)
                    .orElseThrow();
            inbox().process(event, "sources", () -> effects.add(source));
        }
        assertThat(effects).containsExactly("/payments", "/shipping");
    }

    @Test
    default void threadsThatBringTheSameEventsAndFailAtRandomHaveEachEffectOnce() throws Exception {
        List<String> ids = IntStream.range(0, 300).mapToObj(i -> unique()).toList();
        List<String> deliveries = new ArrayList<>(ids);
        deliveries.addAll(ids);
        Collections.shuffle(deliveries, new Random(42));
        Map<String, String> written = new ConcurrentHashMap<>();
        ExecutorService threads = Executors.newFixedThreadPool(24);
        List<Future<?>> done = new ArrayList<>();
        for (int i = 0; i < deliveries.size(); i++) {
            String id = deliveries.get(i);
            boolean failsFirst = i % 3 == 0;
            done.add(threads.submit(() -> {
                if (failsFirst && deliver(id, true).isPresent()) {
                    throw new AssertionError("It should have failed");
                }
                deliver(id, false)
                        .ifPresent(result -> assertThat(written.put(id, result)).isNull());
                return null;
            }));
        }
        for (Future<?> each : done) {
            each.get();
        }
        threads.shutdown();
        assertThat(written).hasSize(300);
        for (String id : ids) {
            assertThat(invoices(id)).isEqualTo(1);
        }
    }

    private Optional<String> deliver(String id, boolean fails) {
        try {
            return billing().plain(id, fails);
        } catch (IOException e) {
            assertThat(fails).isTrue();
            return Optional.empty();
        }
    }

    @Test
    default void aFailedEffectLeavesNothing() throws Exception {
        String id = unique();
        assertThatThrownBy(() -> billing().plain(id, true)).isInstanceOf(IOException.class);
        assertThat(invoices(id)).isZero();
        assertThat(keys(id)).isZero();
        assertThat(billing().plain(id, false)).contains("written");
        assertThat(billing().plain(id, false)).isEmpty();
    }

    /** As one that catches what a bean with @Transactional has thrown: nothing of it would stay, and nobody would know. */
    @Test
    default void aWorkThatHidesItsFailureHasToComeAgain() throws Exception {
        String id = unique();
        transaction().begin();
        assertThatThrownBy(
                        () -> inbox().process(id, "hiding", () -> transaction().setRollbackOnly()))
                .isInstanceOf(OutboxTransactionRequiredException.class)
                .hasMessageContaining("has marked its transaction for rollback");
        transaction().rollback();
        assertThat(counts().isFailing("hiding")).isTrue();
        assertThat(inbox().process(id, "hiding", () -> {})).isEqualTo(Outcome.PROCESSED);
        assertThat(counts().isFailing("hiding")).isFalse();
    }

    @Test
    default void anErrorLeavesNeitherAKeyNorATransaction() throws Exception {
        String id = unique();
        assertThatThrownBy(() -> inbox().process(id, "errors", () -> {
                    throw new AssertionError("it breaks");
                }))
                .isNotNull();
        assertThat(transaction().getStatus()).isEqualTo(Status.STATUS_NO_TRANSACTION);
        assertThat(keys(id)).isZero();
        assertThat(inbox().process(id, "errors", () -> {})).isEqualTo(Outcome.PROCESSED);
    }

    @Test
    default void theKeySharesTheFateOfTheCallersTransaction() throws Exception {
        String id = unique();
        transaction().begin();
        assertThat(inbox().process(id, "caller", () -> {})).isEqualTo(Outcome.PROCESSED);
        assertThat(inbox().process(id, "caller", () -> {})).isEqualTo(Outcome.DUPLICATE);
        transaction().rollback();
        assertThat(keys(id)).isZero();

        transaction().begin();
        assertThatThrownBy(() -> inbox().process(id, "caller", () -> {
                    throw new IOException("it fails");
                }))
                .isInstanceOf(IOException.class);
        assertThat(transaction().getStatus()).isEqualTo(Status.STATUS_MARKED_ROLLBACK);
        assertThatThrownBy(() -> inbox().process(id, "caller", () -> {}))
                .isInstanceOf(OutboxTransactionRequiredException.class);
        transaction().rollback();

        transaction().begin();
        assertThat(inbox().process(id, "caller", () -> {})).isEqualTo(Outcome.PROCESSED);
        transaction().commit();
        assertThat(inbox().process(id, "caller", () -> {})).isEqualTo(Outcome.DUPLICATE);
        assertThat(inbox().process(id, "another", () -> {})).isEqualTo(Outcome.PROCESSED);
        billing().transactional(id);
        billing().transactional(id);
        assertThat(invoices(id)).isEqualTo(1);
    }

    @Test
    default void namesThatTheTableCannotKeepAreRefused() {
        assertThatThrownBy(() -> inbox().process("id", " ", () -> {})).isInstanceOf(OutboxMessageException.class);
        assertThatThrownBy(() -> inbox().process("id", "x".repeat(101), () -> {}))
                .isInstanceOf(OutboxMessageException.class);
        assertThatThrownBy(() -> billing().plain("x".repeat(256), false)).isInstanceOf(OutboxMessageException.class);
    }
}
