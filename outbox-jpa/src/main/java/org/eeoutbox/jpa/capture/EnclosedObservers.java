package org.eeoutbox.jpa.capture;

import jakarta.enterprise.event.Reception;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.EventContext;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the application's observers run between capture's first and last observer, and reports what they throw,
 * which CDI shows only to the caller of {@code fire}. Thread-safe.
 *
 * <p>Capture cannot simply take the extreme priorities. It observes every event, and Weld compares priorities by subtraction, so the
 * overflow would disorder unrelated observers.
 */
@NullMarked
final class EnclosedObservers {

    static final int FIRST = 0;
    static final int LAST = Integer.MAX_VALUE / 2;

    private final NavigableSet<Integer> priorities = new ConcurrentSkipListSet<>();

    /** Returns the observer's replacement, which passes the event and the exception of a failed notification to a listener. */
    <T> ObserverMethod<T> enclose(ObserverMethod<T> observer, BiConsumer<Object, Throwable> onFailure) {
        int declared = observer.getPriority();
        priorities.add(declared);
        return new Enclosed<>(observer, () -> between(declared), onFailure);
    }

    /** Moves a priority only as far as needed, and keeps its order among the others. */
    private int between(int declared) {
        int lowest = FIRST + priorities.headSet(declared, true).size();
        int highest = LAST - priorities.tailSet(declared, true).size();
        return Math.min(Math.max(declared, lowest), highest);
    }

    /** CDI's configurator is not used, since Weld wraps what a configured observer throws. */
    private record Enclosed<T>(
            ObserverMethod<T> observer, IntSupplier priority, BiConsumer<Object, Throwable> onFailure)
            implements ObserverMethod<T> {

        @Override
        public void notify(EventContext<T> context) {
            try {
                observer.notify(context);
            } catch (Throwable e) {
                onFailure.accept(context.getEvent(), e);
                throw e;
            }
        }

        @Override
        public void notify(T event) {
            observer.notify(event);
        }

        @Override
        public int getPriority() {
            return priority.getAsInt();
        }

        @Override
        public Class<?> getBeanClass() {
            return observer.getBeanClass();
        }

        @Override
        public Bean<?> getDeclaringBean() {
            return observer.getDeclaringBean();
        }

        @Override
        public Type getObservedType() {
            return observer.getObservedType();
        }

        @Override
        public Set<Annotation> getObservedQualifiers() {
            return observer.getObservedQualifiers();
        }

        @Override
        public Reception getReception() {
            return observer.getReception();
        }

        @Override
        public TransactionPhase getTransactionPhase() {
            return observer.getTransactionPhase();
        }

        /** Weld orders equal priorities by hash code, which should not vary between starts. */
        @Override
        public int hashCode() {
            return observer.hashCode();
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Enclosed<?> enclosed && observer.equals(enclosed.observer);
        }

        @Override
        public String toString() {
            return observer.toString();
        }
    }
}
