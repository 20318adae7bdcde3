package org.eeoutbox.quarkus.internal;

import com.arjuna.ats.arjuna.common.CoordinatorEnvironmentBean;
import com.arjuna.ats.arjuna.common.Uid;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.ats.arjuna.coordinator.CheckedAction;
import com.arjuna.ats.arjuna.coordinator.CheckedActionFactory;
import java.util.Hashtable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets a transaction end as reported while another thread, such as that of a {@code Uni}, is still in it. Thread-safe.
 *
 * <p>When Narayana 7.3 detaches such a thread, it takes the transaction from the thread that is ending it instead. Agroal then sees no
 * transaction, refuses both commit and rollback, and restores auto-commit, which commits. So a failed consumer would keep its inbox row,
 * a successful one would be retried, and a failed producer would keep its data without its event.
 *
 * <p>Narayana passes its own table of threads to this hook just before, under the transaction's lock. Removing the other threads here
 * leaves it none to detach. That covers every way to end a transaction, including a commit whose flush fails.
 *
 * <p>The hook applies to all of the application's transactions, since any of them may fire an event.
 */
final class DetachOtherThreads extends CheckedAction {

    private record Factory(CheckedActionFactory configured) implements CheckedActionFactory {
        @Override
        public CheckedAction getCheckedAction(Uid transaction, String type) {
            return new DetachOtherThreads(configured.getCheckedAction(transaction, type));
        }
    }

    private final @Nullable CheckedAction configured;

    private DetachOtherThreads(@Nullable CheckedAction configured) {
        this.configured = configured;
    }

    /** Applies to all transactions that begin from now on, since any of them may fire. It outlives a reload in dev mode. */
    static void install() {
        CoordinatorEnvironmentBean narayana = arjPropertyManager.getCoordinatorEnvironmentBean();
        CheckedActionFactory current = narayana.getCheckedActionFactory();
        if (!(current instanceof Factory)) {
            narayana.setAllowCheckedActionFactoryOverride(true);
            narayana.setCheckedActionFactory(new Factory(current));
        }
    }

    @Override
    @SuppressWarnings({"rawtypes", "unchecked", "JdkObsolete"}) // Narayana's signature.
    public void check(boolean commit, Uid transaction, Hashtable threads) {
        if (configured != null) {
            configured.check(commit, transaction, threads);
        }
        threads.values().retainAll(Set.of(Thread.currentThread()));
    }
}
