package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Qualifier;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jboss.weld.inject.WeldInstance;
import org.jboss.weld.util.reflection.HierarchyDiscovery;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** A field or method of a test that has {@code @Produces}. */
public record TestProducer(Object test, Member member) {
    /** Remembered, since a static field or a reused test instance still holds the previous test's mock at the next start. */
    private static final Set<Member> FILLED_LATE = ConcurrentHashMap.newKeySet();

    /** Lists the producers of the enclosing tests before those of a nested one, and inherited fields before declared ones. */
    public static List<TestProducer> in(List<Object> tests) {
        List<TestProducer> found = new ArrayList<>();
        for (Object test : tests) {
            AnnotationSupport.findAnnotatedFields(test.getClass(), Produces.class)
                    .forEach(field -> found.add(new TestProducer(test, field)));
            AnnotationSupport.findAnnotatedMethods(test.getClass(), Produces.class, HierarchyTraversalMode.TOP_DOWN)
                    .forEach(method -> found.add(new TestProducer(test, method)));
        }
        return found;
    }

    Type type() {
        Type declared =
                member instanceof Field field ? field.getGenericType() : ((Method) member).getGenericReturnType();
        return new HierarchyDiscovery(test.getClass()).resolveType(declared);
    }

    Set<Annotation> qualifiers() {
        Set<Annotation> qualifiers = new HashSet<>(List.of(qualifiersOf((AnnotatedElement) member)));
        qualifiers.remove(Any.Literal.INSTANCE);
        if (qualifiers.remove(NamedLiteral.INSTANCE)) {
            qualifiers.add(NamedLiteral.of(member.getName()));
        }
        return qualifiers.isEmpty() ? Set.of(Default.Literal.INSTANCE) : qualifiers;
    }

    private static Annotation[] qualifiersOf(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .filter(each -> each.annotationType().isAnnotationPresent(Qualifier.class))
                .toArray(Annotation[]::new);
    }

    /** Whether this is a field that gets its value only after the application has started, as in {@code @BeforeEach}. */
    boolean isFilledLate() {
        if (member instanceof Field field && read(field) == null) {
            FILLED_LATE.add(field);
        }
        return FILLED_LATE.contains(member);
    }

    Class<? extends Annotation> scope(BeanManager beans) {
        for (Annotation each : ((AnnotatedElement) member).getAnnotations()) {
            if (beans.isScope(each.annotationType())) {
                return each.annotationType();
            }
        }
        return Dependent.class;
    }

    Object produce(BeanManager beans) {
        Object value = member instanceof Field field ? read(field) : invoke((Method) member, beans);
        if (value == null) {
            throw new IllegalStateException("The application needs the bean of " + this + ", which is null. Give it a"
                    + " value where it is declared, or add @ExtendWith(MockitoExtension.class) for a @Mock.");
        }
        return value;
    }

    private @Nullable Object read(Field field) {
        return ReflectionSupport.tryToReadFieldValue(field, test)
                .getOrThrow(cause -> new IllegalStateException("Cannot read " + this, cause));
    }

    private @Nullable Object invoke(Method method, BeanManager beans) {
        WeldInstance<Object> all = (WeldInstance<Object>) beans.createInstance();
        Object[] arguments = Stream.of(method.getParameters())
                .map(each -> all.select(each.getParameterizedType(), qualifiersOf(each))
                        .get())
                .toArray();
        return ReflectionSupport.invokeMethod(method, test, arguments);
    }

    @Override
    public String toString() {
        return member.getDeclaringClass().getSimpleName() + "." + member.getName();
    }
}
