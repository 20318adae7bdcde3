package org.eeoutbox.quarkus.internal;

import jakarta.enterprise.inject.spi.AnnotatedCallable;
import jakarta.enterprise.inject.spi.AnnotatedConstructor;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.Dispatched;
import org.eeoutbox.internal.reflect.EventClasses;

/** A class of the application as CDI describes it, since Quarkus keeps no such description. Immutable. */
public final class ReflectedType<X> extends ReflectedElement implements AnnotatedType<X> {

    private static final class DispatchedLiteral extends AnnotationLiteral<Dispatched> implements Dispatched {
        private static final long serialVersionUID = 1L;
    }

    private static final Annotation DISPATCHED = new DispatchedLiteral();

    private final Class<X> javaClass;
    private final Set<Method> dispatched;

    /** The given methods have {@link Dispatched} in the place of {@code @Incoming}. */
    public ReflectedType(Class<X> javaClass, Set<Method> dispatched) {
        super(javaClass, javaClass.getAnnotations());
        this.javaClass = javaClass;
        this.dispatched = dispatched;
    }

    @Override
    public Class<X> getJavaClass() {
        return javaClass;
    }

    @Override
    @SuppressWarnings("unchecked")
    public Set<AnnotatedConstructor<X>> getConstructors() {
        return setOf(
                Stream.of(javaClass.getDeclaredConstructors()).map(each -> new OfConstructor((Constructor<X>) each)));
    }

    /** Also those that are overridden, and of interfaces only the default methods. */
    @Override
    public Set<AnnotatedMethod<? super X>> getMethods() {
        return setOf(EventClasses.hierarchy(javaClass).stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> !method.getDeclaringClass().isInterface() || method.isDefault())
                .map(OfMethod::new));
    }

    @Override
    public Set<AnnotatedField<? super X>> getFields() {
        return setOf(EventClasses.hierarchy(javaClass).stream()
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .map(OfField::new));
    }

    private static <T> Set<T> setOf(Stream<? extends T> elements) {
        return elements.collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Annotation[] annotationsOf(Method method) {
        return Stream.of(method.getAnnotations())
                .map(each -> ConsumerSignature.isIncoming(each) && dispatched.contains(method) ? DISPATCHED : each)
                .toArray(Annotation[]::new);
    }

    private final class OfField extends ReflectedElement implements AnnotatedField<X> {
        private final Field field;

        OfField(Field field) {
            super(field.getGenericType(), field.getAnnotations());
            this.field = field;
        }

        @Override
        public Field getJavaMember() {
            return field;
        }

        @Override
        public boolean isStatic() {
            return Modifier.isStatic(field.getModifiers());
        }

        @Override
        public AnnotatedType<X> getDeclaringType() {
            return ReflectedType.this;
        }
    }

    private abstract class OfCallable<E extends Executable> extends ReflectedElement implements AnnotatedCallable<X> {
        private final E executable;

        OfCallable(E executable, Type type, Annotation[] annotations) {
            super(type, annotations);
            this.executable = executable;
        }

        @Override
        public E getJavaMember() {
            return executable;
        }

        @Override
        public List<AnnotatedParameter<X>> getParameters() {
            return IntStream.range(0, executable.getParameterCount())
                    .<AnnotatedParameter<X>>mapToObj(
                            i -> new OfParameter<>(this, executable.getParameters()[i], i))
                    .toList();
        }

        @Override
        public boolean isStatic() {
            return Modifier.isStatic(executable.getModifiers());
        }

        @Override
        public AnnotatedType<X> getDeclaringType() {
            return ReflectedType.this;
        }
    }

    private final class OfMethod extends OfCallable<Method> implements AnnotatedMethod<X> {
        OfMethod(Method method) {
            super(method, method.getGenericReturnType(), annotationsOf(method));
        }
    }

    private final class OfConstructor extends OfCallable<Constructor<X>> implements AnnotatedConstructor<X> {
        OfConstructor(Constructor<X> constructor) {
            super(constructor, javaClass, constructor.getAnnotations());
        }
    }

    private static final class OfParameter<X> extends ReflectedElement implements AnnotatedParameter<X> {
        private final AnnotatedCallable<X> callable;
        private final int position;

        OfParameter(AnnotatedCallable<X> callable, Parameter parameter, int position) {
            super(parameter.getParameterizedType(), parameter.getAnnotations());
            this.callable = callable;
            this.position = position;
        }

        @Override
        public int getPosition() {
            return position;
        }

        @Override
        public AnnotatedCallable<X> getDeclaringCallable() {
            return callable;
        }
    }
}
