package org.eeoutbox.jpa.inbox.batch;

import jakarta.ejb.ApplicationException;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessBean;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import jakarta.transaction.TransactionScoped;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.eeoutbox.jpa.EventRow;

/**
 * Notices a call that ties something to its transaction through CDI: a transactional observer, or a {@code @TransactionScoped}
 * bean. In a batch, the observer would get detached entities and another call's outcome, and the bean would be shared. A container
 * service; not for use by applications.
 */
public class BatchExtension implements Extension {

    /**
     * Ends a call that must be repeated outside its batch. As an application exception, it does not make an EJB
     * container log it or discard the bean.
     */
    @ApplicationException(rollback = true)
    private static final class RepeatedAlone extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        RepeatedAlone(String reason) {
            super("This call is part of a batch, and is repeated alone because " + reason + ".");
        }
    }

    private static final String OWN_CLASSES = EventRow.class.getPackageName() + '.';

    private final List<ObserverMethod<?>> observers = new CopyOnWriteArrayList<>();
    private final List<Bean<?>> scopedBeans = new CopyOnWriteArrayList<>();

    /** For the container. */
    public BatchExtension() {}

    void findObserver(@Observes ProcessObserverMethod<?, ?> found) {
        ObserverMethod<?> observer = found.getObserverMethod();
        if (observer.getTransactionPhase() != TransactionPhase.IN_PROGRESS
                && !observer.getBeanClass().getName().startsWith(OWN_CLASSES)) {
            observers.add(observer);
        }
    }

    void findBean(@Observes ProcessBean<?> found) {
        if (found.getBean().getScope() == TransactionScoped.class) {
            scopedBeans.add(found.getBean());
        }
    }

    /** Adds an immediate observer beside each transactional one, so that a batch notices the event when it is fired. */
    void addTwins(@Observes AfterBeanDiscovery discovery) {
        for (ObserverMethod<?> observer : observers) {
            TransactionPhase phase = observer.getTransactionPhase();
            String reason = "it fires an event that " + observer.getBeanClass().getName() + " observes during " + phase;
            boolean seesRollback =
                    phase == TransactionPhase.AFTER_FAILURE || phase == TransactionPhase.AFTER_COMPLETION;
            discovery
                    .addObserverMethod()
                    .beanClass(observer.getBeanClass())
                    .observedType(observer.getObservedType())
                    .qualifiers(observer.getObservedQualifiers())
                    .notifyWith(event -> InboxBatch.current().ifPresent(batch -> {
                        batch.noteDifference(reason);
                        if (seesRollback && batch.canRollBack()) {
                            // Throwing keeps the transactional observer from seeing a rollback that would not happen
                            // without the batch.
                            throw new RepeatedAlone(reason);
                        }
                    }));
        }
    }

    /**
     * Describes a transaction-scoped bean that the current transaction has used, if any. Callers cannot read the list
     * of beans directly, since an injected extension is a proxy.
     */
    Optional<String> usedBean(BeanManager beans) {
        return scopedBeans.stream()
                .filter(bean -> beans.getContext(TransactionScoped.class).get(bean) != null)
                .map(bean -> "it uses a @TransactionScoped bean of "
                        + bean.getBeanClass().getName())
                .findFirst();
    }
}
