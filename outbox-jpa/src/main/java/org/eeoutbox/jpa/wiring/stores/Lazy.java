package org.eeoutbox.jpa.wiring.stores;

import static java.util.Objects.requireNonNull;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A value that is created at its first use. It takes no lock: threads may each create one, but all get the same. */
public final class Lazy<T> implements Supplier<T> {

    private final Supplier<T> factory;
    private final AtomicReference<@Nullable T> value = new AtomicReference<>();

    public Lazy(Supplier<T> factory) {
        this.factory = factory;
    }

    @Override
    public T get() {
        if (value.get() == null) {
            value.compareAndSet(null, factory.get());
        }
        return requireNonNull(value.get());
    }
}
