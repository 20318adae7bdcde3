package org.eeoutbox.testing.internal;

import static org.jboss.weld.util.reflection.Reflections.getRawType;

import jakarta.decorator.Decorator;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.AnnotatedMember;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.BeanAttributes;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ProcessBeanAttributes;
import java.io.Closeable;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Member;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jboss.weld.bean.builtin.BeanManagerProxy;
import org.jboss.weld.util.reflection.HierarchyDiscovery;

/**
 * Turns a test's producers into beans, and removes the beans that they replace, with their startup code and observers. Each
 * producer is an alternative, since a bean that an extension adds, such as a REST client, cannot be removed.
 */
public class TestBeans implements Extension {
    /** Types that say nothing about what a bean is for. */
    private static final Set<Type> INCIDENTAL = Set.of(
            Object.class, Record.class, Serializable.class, Cloneable.class, AutoCloseable.class, Closeable.class);

    /** {@code qualifiers} grows by those of the replaced beans, so that all their injection points stay satisfied. */
    private record Replacement(TestProducer producer, Set<Type> types, Set<Annotation> qualifiers) {}

    private final List<Replacement> replacements = new ArrayList<>();
    private final Set<Class<?>> removed = new HashSet<>();
    private final Set<Member> removedProducers = new HashSet<>();

    /** Of two producers with the same type and qualifiers, that of the subclass or nested test applies. */
    public TestBeans(List<TestProducer> producers, Deployment deployment) {
        for (TestProducer producer : producers) {
            replacements.removeIf(earlier -> overrides(producer, earlier.producer()));
            replacements.add(new Replacement(
                    producer, replacedTypes(producer, deployment), new HashSet<>(producer.qualifiers())));
        }
    }

    private static boolean overrides(TestProducer later, TestProducer earlier) {
        return later.type().equals(earlier.type())
                && later.qualifiers().equals(earlier.qualifiers())
                && later.member().getDeclaringClass() != earlier.member().getDeclaringClass();
    }

    /** The producer's type. A fake, which is a class among the tests, also replaces what it extends or implements. */
    private static Set<Type> replacedTypes(TestProducer producer, Deployment deployment) {
        Set<Type> types = new HashSet<>();
        Class<?> raw = getRawType(producer.type());
        boolean amongTests = Objects.equals(
                raw.getProtectionDomain().getCodeSource(),
                producer.member().getDeclaringClass().getProtectionDomain().getCodeSource());
        if (amongTests && !raw.isInterface() && !deployment.beans().contains(raw)) {
            HierarchyDiscovery hierarchy = new HierarchyDiscovery(producer.type());
            hierarchy.getTypeMap().forEach((parent, type) -> {
                if (parent == raw.getSuperclass()
                        || List.of(raw.getInterfaces()).contains(parent)) {
                    types.add(type);
                }
            });
            types.removeAll(INCIDENTAL);
        }
        types.add(producer.type());
        return types;
    }

    /** The classes and interfaces for which an injection point without a qualifier gets the test's bean. */
    public List<Class<?>> replacedClasses() {
        return replacements.stream()
                .filter(each -> each.producer().qualifiers().contains(Default.Literal.INSTANCE))
                .flatMap(each -> each.types().stream())
                .<Class<?>>map(type -> getRawType(type))
                .toList();
    }

    boolean hasRemoved(Class<?> bean) {
        return removed.contains(bean);
    }

    boolean hasRemovedOwnerOf(InjectionPoint point) {
        return removedProducers.contains(point.getMember())
                || (point.getBean() != null && hasRemoved(point.getBean().getBeanClass()));
    }

    <T> void removeReplaced(@Observes ProcessBeanAttributes<T> event, BeanManager beans) {
        BeanAttributes<T> bean = event.getBeanAttributes();
        Set<Type> covered = new HashSet<>();
        for (Replacement each : replacements) {
            if (replaces(each, bean, beans) && !event.getAnnotated().isAnnotationPresent(Decorator.class)) {
                each.qualifiers().addAll(bean.getQualifiers());
                covered.addAll(closureOf(each));
            }
        }
        if (covered.isEmpty()) {
            return;
        }
        Set<Type> remaining = new HashSet<>(bean.getTypes());
        remaining.removeAll(covered);
        if (remaining.stream().anyMatch(type -> getRawType(type).isInterface() && !INCIDENTAL.contains(type))) {
            // The bean is still needed for its other interfaces.
            event.configureBeanAttributes().types(remaining);
            return;
        }
        event.veto();
        if (event.getAnnotated() instanceof AnnotatedType<?> type) {
            removed.add(type.getJavaClass());
        } else if (event.getAnnotated() instanceof AnnotatedMember<?> producer) {
            removedProducers.add(producer.getJavaMember());
        }
    }

    private static boolean replaces(Replacement replacement, BeanAttributes<?> bean, BeanManager beans) {
        return !Collections.disjoint(replacement.types(), bean.getTypes())
                && replacement.producer().qualifiers().stream()
                        .allMatch(wanted -> bean.getQualifiers().stream()
                                .anyMatch(own -> beans.areQualifiersEquivalent(own, wanted)));
    }

    private static Set<Type> closureOf(Replacement replacement) {
        Set<Type> types =
                new HashSet<>(new HierarchyDiscovery(replacement.producer().type()).getTypeClosure());
        types.remove(Object.class);
        return types;
    }

    void add(@Observes AfterBeanDiscovery discovery, BeanManager beans) {
        discovery.addContext(new FieldContext());
        for (Replacement each : replacements) {
            TestProducer producer = each.producer();
            Class<?> raw = getRawType(producer.type());
            boolean proxied = producer.isFilledLate()
                    && org.jboss.weld.util.Proxies.isTypeProxyable(
                            raw, BeanManagerProxy.unwrap(beans).getServices());
            String id = producer.member().toString();
            discovery
                    .addBean()
                    .id(id)
                    .beanClass(producer.test().getClass())
                    .types(each.types())
                    .qualifiers(each.qualifiers())
                    .scope(proxied ? FieldContext.FieldScoped.class : producer.scope(beans))
                    .alternative(true)
                    .priority(Integer.MAX_VALUE)
                    .createWith(context -> producer.produce(beans));

            // For its supertypes the mock is one bean among others, as the replaced bean was.
            Set<Type> supertypes = closureOf(each);
            supertypes.removeAll(each.types());
            if (!supertypes.isEmpty()) {
                discovery
                        .addBean()
                        .id(id + " by its supertypes")
                        .types(supertypes)
                        .qualifiers(each.qualifiers())
                        .createWith(context -> referenceTo(id, producer.type(), beans));
            }
        }
    }

    private static Object referenceTo(String id, Type type, BeanManager beans) {
        var bean = beans.getPassivationCapableBean(id);
        return beans.getReference(bean, type, beans.createCreationalContext(bean));
    }
}
