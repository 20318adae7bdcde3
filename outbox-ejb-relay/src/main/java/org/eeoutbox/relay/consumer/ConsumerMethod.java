package org.eeoutbox.relay.consumer;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.LazyResults;
import org.eeoutbox.internal.reflect.Types;

/**
 * An {@code @Incoming} method of a bean class, with the properties that follow from its signature.
 *
 * @param method the declaration that has the annotation, which the bean may override
 */
public record ConsumerMethod(ConsumerSignature signature, Method method, List<String> channels) {

    private static final String MESSAGE = "org.eclipse.microprofile.reactive.messaging.Message";
    private static final Pattern OF_CONNECTOR = Pattern.compile(
            "(io\\.(smallrye|vertx)|org\\.apache\\.(kafka|qpid)|org\\.reactivestreams|org\\.eclipse\\.microprofile|jakarta\\.jms|java\\.util\\.concurrent)\\..*");

    /** The accessors through which the inbox finds an event's id in a payload. */
    private static final Pattern HEADER_ACCESSOR =
            Pattern.compile("(headers|getHeaders|getProperties)/0|(getValue|getStringProperty)/1");

    public ConsumerMethod(Class<?> beanClass, Method method, List<String> channels) {
        this(ConsumerSignature.of(beanClass, method), method, channels);
    }

    Class<?> beanClass() {
        return signature.beanClass();
    }

    String name() {
        return beanClass().getName() + "." + method.getName();
    }

    /**
     * Whether this is a bridge or an overridden declaration, and the list has a nearer declaration of the same method.
     */
    boolean yieldsToOneOf(List<ConsumerMethod> others) {
        List<Method> nearestFirst = signature.declarations();
        return others.stream()
                .anyMatch(other -> other.signature.equals(signature)
                        && nearestFirst.indexOf(other.method) < nearestFirst.indexOf(method));
    }

    /** Returns the {@code @Idempotent} name on this declaration or its class, ignoring overridden methods. */
    Optional<String> declaredName() {
        return Optional.ofNullable(method.getAnnotation(Idempotent.class))
                .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(Idempotent.class)))
                .map(Idempotent::value);
    }

    Optional<String> idempotentName() {
        return signature().idempotentName();
    }

    /**
     * Returns the {@code @Idempotent} name, or else the simple name of the bean's class. The package is left out, so
     * that moving the class does not strand its parked events.
     */
    String consumerName() {
        return idempotentName().orElseGet(beanClass()::getSimpleName);
    }

    Parameter payload() {
        return payloads().get(0);
    }

    private List<Parameter> payloads() {
        return Arrays.stream(method.getParameters())
                .filter(each -> each.getType() != EventMetadata.class)
                .toList();
    }

    boolean takesMessage() {
        return payload().getType().getName().equals(MESSAGE);
    }

    /**
     * Whether the method must ack its {@code Message} itself. An {@code @Idempotent} method never has to, since its
     * commit counts as the ack.
     */
    boolean acksManually() {
        return takesMessage()
                && idempotentName().isEmpty()
                && signature().acknowledgment().map("MANUAL"::equals).orElse(true);
    }

    /** Whether the container lets only one thread at a time into the bean, which is the default for a singleton EJB. */
    boolean isWriteLockedSingleton() {
        return ejbAnnotation(beanClass(), "Singleton").isPresent()
                && ejbAnnotation(beanClass(), "ConcurrencyManagement")
                        .filter(text -> text.contains("BEAN"))
                        .isEmpty()
                && ejbAnnotation(signature.method(), "Lock")
                        .or(() -> ejbAnnotation(signature.method().getDeclaringClass(), "Lock"))
                        .filter(text -> text.contains("READ"))
                        .isEmpty();
    }

    /** Whether the method's transaction type is {@code MANDATORY}, so that the outbox has to begin a transaction. */
    boolean needsTransaction() {
        Method own = signature.method();
        return Stream.<AnnotatedElement>of(own, beanClass(), own.getDeclaringClass())
                .flatMap(each -> annotation(each, "jakarta.transaction.Transactional")
                        .or(() -> ejbAnnotation(each, "TransactionAttribute"))
                        .stream())
                .findFirst()
                .filter(text -> text.contains("MANDATORY"))
                .isPresent();
    }

    /** Finds an EJB annotation by name and returns it as text, since the test kit runs without the EJB API. */
    private static Optional<String> ejbAnnotation(AnnotatedElement element, String simpleName) {
        return annotation(element, "jakarta.ejb." + simpleName);
    }

    private static Optional<String> annotation(AnnotatedElement element, String name) {
        return Arrays.stream(element.getAnnotations())
                .filter(each -> each.annotationType().getName().equals(name))
                .map(String::valueOf)
                .findFirst();
    }

    /**
     * Returns the type to which payloads are decoded, which is {@code byte[]} for a {@code Message} without a payload
     * type.
     */
    Type payloadType() {
        Type type = payload().getParameterizedType();
        if (takesMessage()) {
            type = type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : byte[].class;
        }
        if (type instanceof WildcardType wildcard) {
            Type bound = wildcard.getUpperBounds()[0];
            type = bound.equals(Object.class) ? byte[].class : bound;
        }
        return signature.resolve(type);
    }

    /**
     * Whether only the outbox can call this method, because Reactive Messaging could not supply its arguments or its
     * event id with any connector. That includes an asynchronous method, so that its real problem is reported.
     */
    boolean needsTypedDelivery() {
        if (payloads().size() < method.getParameterCount()) {
            return true;
        }
        return payloads().size() == 1
                && (payload().isAnnotationPresent(ConsumedEvent.class)
                        || Types.raw(payloadType()).isAnnotationPresent(ConsumedEvent.class)
                        || (idempotentName().isPresent() && (isAsynchronous() || isCallable()) && !mayCarryId()));
    }

    private boolean mayCarryId() {
        Class<?> type = payload().getType();
        return takesMessage()
                || Map.class.isAssignableFrom(type)
                || Arrays.stream(type.getMethods())
                        .anyMatch(each -> HEADER_ACCESSOR
                                .matcher(each.getName() + "/" + each.getParameterCount())
                                .matches());
    }

    boolean takesApplicationClass() {
        return isCallable() && !Types.raw(payloadType()).getName().matches("(java|jakarta)\\..*|\\[B");
    }

    /** Whether the delivery engine can call the method. */
    boolean isCallable() {
        return !isAsynchronous() && unsupported().isEmpty();
    }

    /** Throws with the cause and the fix if the delivery engine cannot call the method. */
    void requireCallable() {
        if (isAsynchronous()) {
            throw signature.asynchronousProblem();
        }
        Optional<String> unsupported = unsupported();
        if (unsupported.isPresent()) {
            throw problem(unsupported.get() + ", or give it a channel of its own");
        }
    }

    private boolean isAsynchronous() {
        return signature.isAsynchronous() || signature.hasFaultTolerance("Asynchronous");
    }

    /** Returns what is wrong with the method's declaration, with the fix. */
    private Optional<String> unsupported() {
        if (payloads().size() != 1
                || OF_CONNECTOR.matcher(Types.raw(payloadType()).getName()).matches()
                || payload().isAnnotationPresent(EventId.class)
                || payload().getType() == ReceivedEvent.class) {
            return Optional.of(
                    "has unsupported parameters. Take the event's class, String, byte[] or a Message of one, and optionally EventMetadata");
        }
        if (signature().isOutgoing()) {
            return Optional.of("is @Outgoing. Fire an @Outboxed event instead");
        }
        if (method.getReturnType() != void.class
                && !CompletionStage.class.isAssignableFrom(method.getReturnType())
                && !LazyResults.isReturnedBy(method)) {
            return Optional.of(
                    "returns " + method.getReturnType().getSimpleName() + ". Return void or a CompletionStage");
        }
        int hidden = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC);
        return hidden == 0 ? Optional.empty() : Optional.of("is " + Modifier.toString(hidden) + ". Remove that");
    }

    /** Whether the container can put an interceptor around the method without failing the deployment. */
    public boolean isInterceptable() {
        return !Modifier.isFinal(beanClass().getModifiers() | signature.method().getModifiers())
                && Arrays.stream(beanClass().getDeclaredConstructors())
                        .anyMatch(each -> !Modifier.isPrivate(each.getModifiers()));
    }

    OutboxConfigurationException problem(String what) {
        return new OutboxConfigurationException(
                "The consumer " + name() + " of channel '" + String.join("', '", channels) + "' " + what + ".");
    }
}
