package org.eeoutbox.jpa.capture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("guard")
class TransactionCaptureTest {

    /** CDI would log it, and the provider's own flush might then succeed. */
    @Test
    void anErrorInTheEarlyFlushRollsBack() {
        AssertionError error = new AssertionError("of an entity's callback");
        EntityManager em = proxy(EntityManager.class, method -> {
            throw error;
        });
        List<String> calls = new ArrayList<>();
        TransactionCapture capture = new TransactionCapture(
                em, (sql, events) -> null, proxy(TransactionSynchronizationRegistry.class, calls::add));
        capture.register(() -> {}, () -> {});
        capture.early();
        assertThat(calls).contains("setRollbackOnly");
        assertThatThrownBy(capture::beforeCompletion).hasCause(error);
    }

    private static <T> T proxy(Class<T> type, Consumer<String> called) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, all) -> {
            called.accept(method.getName());
            return null;
        }));
    }
}
