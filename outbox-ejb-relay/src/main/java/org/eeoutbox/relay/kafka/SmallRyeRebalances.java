package org.eeoutbox.relay.kafka;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eeoutbox.internal.connector.Assignment;
import org.eeoutbox.internal.connector.Rebalances;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link Assignment} for each partition of SmallRye's consumers. Uses the connector's classes reflectively, also
 * Kafka's, since WildFly's connector has its own client and the application may have another or none. Thread-safe.
 */
@NullMarked
final class SmallRyeRebalances implements Rebalances {

    /** The whole group waits this long, so that a running call ends before the next owner begins. */
    private static final long CALLS_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The partition is written as Kafka's {@code TopicPartition} prints it. */
    private record Key(String group, String partition) {}

    private record Owner(Object consumer, int generation, Assignment assignment) {}

    private final Map<Key, Owner> owners = new ConcurrentHashMap<>();

    /** Implements SmallRye's interface, and passes each call on to the application's listener for the group. */
    @SuppressWarnings("ReferenceEquality") // The proxy's own equals.
    Object listener(Class<?> type, Function<String, Optional<Object>> ofApplication) {
        Map<String, Optional<Object>> delegates = new ConcurrentHashMap<>();
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this, arguments);
            }
            Object consumer = arguments[0];
            Object membership = call(consumer, "groupMetadata");
            String group = (String) call(membership, "groupId");
            Set<Key> partitions = keys(group, arguments[1]);
            if (method.getName().equals("onPartitionsAssigned")) {
                // SmallRye does not report lost partitions if its last commit for them fails.
                Set<Key> owned = keys(group, call(consumer, "assignment"));
                revoke(consumer, key -> partitions.contains(key) || !owned.contains(key));
                partitions.forEach(key -> assign(key, consumer, (Integer) call(membership, "generationId")));
            } else {
                revoke(consumer, partitions::contains);
            }
            Optional<Object> delegate = delegates.computeIfAbsent(group, ofApplication);
            try {
                return delegate.isPresent() ? method.invoke(delegate.get(), arguments) : null;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private static Set<Key> keys(String group, Object partitions) {
        return Set.copyOf(((Collection<?>) partitions)
                .stream().map(each -> new Key(group, each.toString())).toList());
    }

    private void assign(Key key, Object consumer, int generation) {
        Owner former = owners.put(key, new Owner(consumer, generation, new Assignment()));
        if (former != null) {
            former.assignment().revoke();
        }
    }

    /** A channel may have several consumers, and the partition may already be another one's. */
    private void revoke(Object consumer, Predicate<Key> which) {
        List<Assignment> revoked = new ArrayList<>();
        owners.forEach((key, owner) -> {
            if (owner.consumer().equals(consumer)
                    && which.test(key)
                    && !owner.assignment().isRevoked()) {
                owner.assignment().revoke();
                revoked.add(owner.assignment());
            }
        });
        long deadline = System.nanoTime() + CALLS_NANOS;
        revoked.forEach(assignment -> assignment.awaitCalls(deadline));
    }

    @Override
    public Optional<Function<Object, @Nullable Assignment>> assignments(Function<String, Optional<String>> attributes) {
        return attributes
                .apply(ServerConsumerSettings.LISTENER)
                .filter(RebalanceExtension.IDENTIFIER::equals)
                .flatMap(ours -> attributes.apply(ServerConsumerSettings.GROUP))
                .map(group -> message -> assignment(group, message));
    }

    private @Nullable Assignment assignment(String group, Object message) {
        Object record = recordMetadata(message).orElse(null);
        if (record == null) {
            return null;
        }
        Owner owner = owners.get(new Key(group, call(record, "getTopic") + "-" + call(record, "getPartition")));
        if (owner == null) {
            return null;
        }
        int generation = generation(record);
        if (generation >= 0 && generation < owner.generation()) {
            // It was on its way while the partition was revoked and assigned again, so it is fetched again.
            return new Assignment(() -> false);
        }
        return owner.assignment();
    }

    private static int generation(Object record) {
        try {
            return (Integer) call(record, "getConsumerGroupGenerationId");
        } catch (IllegalStateException olderConnector) {
            return -1;
        }
    }

    private static Optional<Object> recordMetadata(Object message) {
        for (Object each : (Iterable<?>) call(message, "getMetadata")) {
            if (each.getClass().getSimpleName().equals("IncomingKafkaRecordMetadata")) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    private static Object call(Object target, String getter) {
        try {
            Method method = target.getClass().getMethod(getter);
            method.trySetAccessible();
            return requireNonNull(method.invoke(target));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot call " + target.getClass().getName() + '.' + getter + '.', e);
        }
    }
}
