package org.eeoutbox.internal.host;

import jakarta.enterprise.inject.spi.Bean;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eeoutbox.spi.PayloadDeserializer;
import org.eeoutbox.spi.PayloadProtector;
import org.eeoutbox.spi.PayloadSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether payloads are written and read without any bean of the application. Only then can event classes be checked
 * before it starts: a bean that is created earlier may lack its resources. Thread-safe.
 */
public final class PayloadBeans {

    private static final String JACKSON = "org.eeoutbox.jackson.JacksonPayloads";
    private static final String MAPPER = "com.fasterxml.jackson.databind.ObjectMapper";
    private static final Set<Class<?>> HOOKS =
            Set.of(PayloadSerializer.class, PayloadDeserializer.class, PayloadProtector.class);

    private final Class<?> owner;
    private volatile @Nullable Class<?> jackson;
    private volatile boolean hasMapper;
    private volatile boolean hasHook;

    /** The owner is a class of this outbox, since another WAR of the same EAR may have its own. */
    public PayloadBeans(Class<?> owner) {
        this.owner = owner;
    }

    /** Notes an enabled bean of any kind. */
    public void add(Bean<?> bean) {
        Class<?> type = bean.getBeanClass();
        if (type != null
                && type.getName().equals(JACKSON)
                && Objects.equals(type.getClassLoader(), owner.getClassLoader())) {
            jackson = type;
        } else if (bean.getTypes().stream().anyMatch(HOOKS::contains)) {
            hasHook = true;
        } else if (bean.getTypes().stream().anyMatch(each -> each.getTypeName().equals(MAPPER))) {
            hasMapper = true;
        }
    }

    /** Whether the application has a serializer, a deserializer or a protector, or a mapper that outbox-jackson uses. */
    public boolean areCustom() {
        return hasHook || (jackson != null && hasMapper);
    }

    /** Creates the serializer of outbox-jackson with its default mapper; empty without that module. */
    public Optional<PayloadSerializer> jackson() {
        Class<?> type = jackson;
        if (type == null) {
            return Optional.empty();
        }
        try {
            return Optional.of((PayloadSerializer) type.getConstructor().newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create " + JACKSON, e);
        }
    }
}
