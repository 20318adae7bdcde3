package org.eeoutbox.internal.consumer;

import jakarta.enterprise.inject.Specializes;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/** The bean classes that an enabled bean replaces with {@code @Specializes}. Weld still reports them to extensions. Thread-safe. */
@NullMarked
public final class SpecializedBeans {

    private final Set<Class<?>> replaced = ConcurrentHashMap.newKeySet();

    /** Creates one that knows no beans. */
    public SpecializedBeans() {}

    /**
     * Notes an enabled bean.
     *
     * @param beanClass its class
     */
    public void add(Class<?> beanClass) {
        for (Class<?> type = beanClass; type.isAnnotationPresent(Specializes.class); type = type.getSuperclass()) {
            replaced.add(type.getSuperclass());
        }
    }

    /**
     * Looks for a bean. Call it once all beans are known.
     *
     * @param beanClass its class
     * @return whether another bean takes its place
     */
    public boolean contains(Class<?> beanClass) {
        return replaced.contains(beanClass);
    }
}
