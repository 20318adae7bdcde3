package org.eeoutbox.internal.consumer;

import jakarta.enterprise.inject.Stereotype;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.reflect.Reflection;
import org.jspecify.annotations.NullMarked;

/**
 * The annotations and declarations of a consumer method, as both the delivery engine and the inbox read them. An
 * override keeps the {@code @Incoming} and {@code @Idempotent} of the method that it overrides, unless it has its own.
 * Annotations are matched by name, since a server may lack Reactive Messaging.
 *
 * @param beanClass the bean's class
 * @param declarations the implementation, then what it overrides or implements, nearest first, and then the bridge
 *     methods
 */
@NullMarked
public record ConsumerSignature(Class<?> beanClass, List<Method> declarations) {

    private static final String MESSAGING = "org.eclipse.microprofile.reactive.messaging.";
    private static final String[] ASYNCHRONOUS = {
        "jakarta.ejb.Asynchronous", "jakarta.enterprise.concurrent.Asynchronous"
    };

    /**
     * Resolves a method of a bean.
     *
     * @param type the bean's class, or a subclass that the container has generated
     * @param method any of the method's declarations
     * @return the signature, which is equal for all declarations of the method
     */
    public static ConsumerSignature of(Class<?> type, Method method) {
        return type.isSynthetic()
                ? of(type.getSuperclass(), method)
                : new ConsumerSignature(type, new Overrides(type).of(method));
    }

    /**
     * Returns the bean's implementation of the consumer method.
     *
     * @return the method that a call runs
     */
    public Method method() {
        return declarations.get(0);
    }

    /**
     * Checks whether another method is this consumer method, possibly in a business interface that the EJB's class does
     * not implement.
     *
     * @param other a method of the bean or of one of its views
     * @return whether it has the name and parameters of a declaration
     */
    public boolean matches(Method other) {
        return other.getName().equals(method().getName())
                && declarations.stream()
                        .anyMatch(each -> Arrays.equals(each.getParameterTypes(), other.getParameterTypes()));
    }

    /**
     * Resolves a type variable of one of the bean's supertypes.
     *
     * @param type a type that may be a type variable
     * @return the argument that the bean gives it, or else the type itself
     */
    public Type resolve(Type type) {
        return new Overrides(beanClass).resolve(type);
    }

    /**
     * Checks whether the method's access modifier lets the container's subclass of the bean override it.
     *
     * @return false also for a package-private method of another package
     */
    public boolean isOverridable() {
        return Overrides.isOverridableIn(method(), beanClass);
    }

    /**
     * Finds the method's {@code @Idempotent}.
     *
     * @return the annotation of the nearest declaration or its class, or else of a class that inherits the method
     */
    public Optional<Idempotent> idempotent() {
        Stream<AnnotatedElement> declared = declarations.stream()
                .filter(each -> !each.isBridge())
                .flatMap(each -> Stream.of(each, each.getDeclaringClass()));
        return Stream.concat(declared, heirs())
                .flatMap(each -> idempotent(each, 2).stream())
                .findFirst();
    }

    /** Returns the bean's class and its superclasses, up to the one that implements the method. */
    private Stream<Class<?>> heirs() {
        return Stream.<Class<?>>iterate(
                beanClass,
                each -> each != null && method().getDeclaringClass().isAssignableFrom(each),
                Class::getSuperclass);
    }

    /**
     * Finds out whether the method has its {@code @Idempotent} name only from a method that it overrides or implements.
     *
     * @return false if that name is written on the implementation, or on a class that has the implementation
     */
    public boolean inheritsName() {
        Optional<String> name = idempotentName();
        return name.isPresent()
                && Stream.<AnnotatedElement>concat(Stream.of(method(), method().getDeclaringClass()), heirs())
                        .noneMatch(each ->
                                idempotent(each, 2).map(Idempotent::value).equals(name));
    }

    /** Finds {@code @Idempotent} on an element, or as in CDI on one of its stereotypes or interceptor bindings. */
    private static Optional<Idempotent> idempotent(AnnotatedElement element, int depth) {
        return Optional.ofNullable(element.getAnnotation(Idempotent.class))
                .or(() -> Stream.of(element.getAnnotations())
                        .map(Annotation::annotationType)
                        .filter(each -> depth > 0
                                && (each.isAnnotationPresent(Stereotype.class)
                                        || each.isAnnotationPresent(InterceptorBinding.class)))
                        .flatMap(each -> idempotent(each, depth - 1).stream())
                        .findFirst());
    }

    /**
     * Reads the inbox's name for the consumer.
     *
     * @return the value of the method's {@code @Idempotent}, if it has one
     */
    public Optional<String> idempotentName() {
        return idempotent().map(Idempotent::value);
    }

    /**
     * Lists the channels that the method reads.
     *
     * @return empty if it is not {@code @Incoming}
     */
    public List<String> channels() {
        return Stream.of(incoming().getAnnotations())
                .flatMap(each -> channels(each).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the nearest declaration that has {@code @Incoming}, or else the implementation. Ignores an interface's
     * abstract methods, which CDI does not list.
     */
    private Method incoming() {
        return declarations.stream()
                .filter(each -> !each.getDeclaringClass().isInterface() || !Modifier.isAbstract(each.getModifiers()))
                .filter(each -> Stream.of(each.getAnnotations()).anyMatch(ConsumerSignature::isIncoming))
                .findFirst()
                .orElse(method());
    }

    /**
     * Lists the channels that one annotation names.
     *
     * @param annotation any annotation
     * @return empty unless it is {@code @Incoming}, or the container of repeated ones
     */
    public static List<String> channels(Annotation annotation) {
        if (!isIncoming(annotation)) {
            return List.of();
        }
        Object value = Reflection.member(annotation, "value");
        return value instanceof Annotation[] repeated
                ? Stream.of(repeated)
                        .flatMap(each -> channels(each).stream())
                        .distinct()
                        .toList()
                : List.of((String) value);
    }

    /**
     * Recognises {@code @Incoming}.
     *
     * @param annotation any annotation
     * @return true for {@code @Incoming}, and for the container of repeated ones
     */
    public static boolean isIncoming(Annotation annotation) {
        String name = annotation.annotationType().getName();
        return name.equals(MESSAGING + "Incoming")
                || name.equals("io.smallrye.reactive.messaging.annotations.Incomings");
    }

    /**
     * Finds out whether the method's result goes to another channel.
     *
     * @return whether it is {@code @Outgoing}
     */
    public boolean isOutgoing() {
        return has(
                Stream.of(method(), incoming()),
                MESSAGING + "Outgoing",
                "io.smallrye.reactive.messaging.annotations.Outgoings");
    }

    /**
     * Finds out whether a container runs the method on another thread.
     *
     * @return whether it is the {@code @Asynchronous} of EJB or of Jakarta Concurrency
     */
    public boolean isAsynchronous() {
        return has(ASYNCHRONOUS);
    }

    /**
     * Describes the mistake of an {@code @Asynchronous} consumer. The delivery engine and the inbox may both find it, and
     * equal messages are reported once.
     *
     * @return the problem with its fix
     */
    public OutboxConfigurationException asynchronousProblem() {
        return new OutboxConfigurationException("The consumer " + beanClass.getName() + "." + method().getName()
                + " of channel '" + String.join("', '", channels())
                + "' is @Asynchronous, so its events could be acked before they are processed. A consumer already runs"
                + " in the background. Remove @Asynchronous"
                + (has(Stream.of(method()), ASYNCHRONOUS) ? "" : " from its class")
                + (Future.class.isAssignableFrom(method().getReturnType()) ? ", and return void." : "."));
    }

    /**
     * Looks for an annotation of MicroProfile Fault Tolerance.
     *
     * @param simpleName such as {@code Retry}
     * @return whether the implementation, its class or the bean's class has it
     */
    public boolean hasFaultTolerance(String simpleName) {
        return has(
                Stream.of(method(), method().getDeclaringClass(), beanClass),
                "org.eclipse.microprofile.faulttolerance." + simpleName);
    }

    /**
     * Reads the method's {@code @Acknowledgment}.
     *
     * @return the name of its strategy
     */
    public Optional<String> acknowledgment() {
        return Stream.of(incoming().getAnnotations())
                .filter(each -> each.annotationType().getName().equals(MESSAGING + "Acknowledgment"))
                .map(each -> Reflection.member(each, "value").toString())
                .findFirst();
    }

    /**
     * Checks whether the consumer has any of the given annotations.
     *
     * @param names their full names
     * @return whether the implementation or its class has one of them
     */
    public boolean has(String... names) {
        return has(Stream.of(method(), method().getDeclaringClass()), names);
    }

    private static boolean has(Stream<AnnotatedElement> places, String... names) {
        return places.flatMap(each -> Stream.of(each.getAnnotations()))
                .anyMatch(each -> List.of(names).contains(each.annotationType().getName()));
    }
}
