package org.eeoutbox.jpa.provider;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import org.eeoutbox.internal.reflect.Reflection;

/**
 * The updates of {@code OPTIMISTIC_FORCE_INCREMENT}, which Hibernate queues for the end of the transaction. The rest of that queue
 * stays there: Envers, for one, runs only once, and would miss later changes.
 */
final class HibernateIncrements {

    private static final String SINCE_7_2 = "transactionCompletionCallbacks";

    private HibernateIncrements() {}

    static void runNow(Object session) throws ReflectiveOperationException {
        Collection<?> processes = queue(session);
        for (Object process : Reflection.elements(processes)) {
            if (Reflection.is(process.getClass(), "org.hibernate.action.internal.EntityIncrementVersionProcess")) {
                processes.remove(process);
                Reflection.call(process, "doBeforeTransactionCompletion", session);
            }
        }
        // With hibernate.jdbc.batch_size, the updates have only been added to a JDBC batch, and hold no lock yet.
        Reflection.call(Reflection.get(session, "getJdbcCoordinator"), "executeBatch");
    }

    static Collection<?> queue(Object session) throws ReflectiveOperationException {
        Object actions = Reflection.get(session, "getActionQueue");
        if (!(Boolean) Reflection.get(actions, "hasBeforeTransactionActions")) {
            return new ArrayList<>();
        }
        Object owner = actions;
        if (Reflection.fields(actions.getClass()).stream()
                .anyMatch(field -> field.getName().equals(SINCE_7_2))) {
            owner = requireNonNull(Reflection.read(actions, SINCE_7_2));
        }
        Object queue = requireNonNull(Reflection.read(owner, "beforeTransactionProcesses"));
        return (Collection<?>) requireNonNull(Reflection.read(queue, "processes"));
    }
}
