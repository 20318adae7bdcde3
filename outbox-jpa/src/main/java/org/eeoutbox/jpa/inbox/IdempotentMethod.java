package org.eeoutbox.jpa.inbox;

import static org.eeoutbox.internal.reflect.Reflection.is;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.eeoutbox.EventId;
import org.eeoutbox.EventMetadata;
import org.eeoutbox.Idempotent;
import org.eeoutbox.Inbox;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.ReceivedEvent;
import org.eeoutbox.internal.consumer.ConsumerSignature;
import org.eeoutbox.internal.consumer.InboxOnlyConsumer.Caller;
import org.eeoutbox.jpa.inbox.transport.Carriers;
import org.eeoutbox.jpa.inbox.transport.EventAttributes;

/** A method with {@link Idempotent}, checked: where its event's id comes from, and what it may return. Immutable. */
final class IdempotentMethod {

    private static final String MESSAGE = "org.eclipse.microprofile.reactive.messaging.Message";
    private static final Set<String> UNSAFE_ACKNOWLEDGMENT = Set.of("PRE_PROCESSING", "NONE");

    private final ConsumerSignature signature;
    private final Method method;
    private final String consumer;
    private final int carrier;
    private final int[] withHeaders;

    private IdempotentMethod(ConsumerSignature signature, String consumer, int carrier) {
        this.signature = signature;
        this.method = signature.method();
        this.consumer = consumer;
        this.carrier = carrier;
        this.withHeaders = IntStream.range(0, method.getParameterCount())
                .filter(i -> EventAttributes.areIn(method.getParameterTypes()[i]))
                .toArray();
    }

    /**
     * Checks a method.
     *
     * @throws OutboxConfigurationException if it cannot be served
     */
    static IdempotentMethod of(ConsumerSignature signature) {
        checkSynchronous(signature);
        IdempotentMethod checked = new IdempotentMethod(signature, consumerOf(signature), carrier(signature));
        checked.checkMessageParameter();
        checked.checkReturnType();
        checked.checkMessaging();
        return checked;
    }

    /**
     * Tells a consumer from a helper among the methods that only a supertype's annotation covers. One with an {@link EventId} is
     * a consumer even if it fails its check, since it would otherwise run without the inbox unnoticed.
     */
    static boolean suitsTheInbox(ConsumerSignature signature) {
        try {
            of(signature);
            return true;
        } catch (OutboxConfigurationException unsuitable) {
            return IntStream.range(0, signature.method().getParameterCount()).anyMatch(i -> isEventId(signature, i));
        }
    }

    /** The checked name of the method's consumer. That is all the inbox needs of a typed consumer. */
    static String consumerOf(ConsumerSignature signature) {
        Method method = signature.method();
        String consumer = signature
                .idempotentName()
                .orElseThrow(() -> problem(
                        method, "is intercepted as @Idempotent but lacks the annotation. Annotate the method itself"));
        checkInterception(signature);
        checkConsumer(method, consumer);
        return consumer;
    }

    /**
     * Comes first, because the outbox does not call an asynchronous method, which then only seems to lack the event's id.
     * Fault Tolerance's annotation is safe with a {@code Message}, which the inbox acks itself.
     */
    private static void checkSynchronous(ConsumerSignature signature) {
        boolean takesMessage =
                Arrays.stream(signature.method().getParameterTypes()).anyMatch(type -> is(type, MESSAGE));
        boolean asynchronous =
                signature.isAsynchronous() || (signature.hasFaultTolerance("Asynchronous") && !takesMessage);
        if (asynchronous && !signature.channels().isEmpty()) {
            throw signature.asynchronousProblem();
        }
    }

    /** What no subclass can override is called past all interceptors. */
    private static void checkInterception(ConsumerSignature signature) {
        Method method = signature.method();
        int hidden = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
        if (hidden != 0) {
            throw problem(method, "is " + Modifier.toString(hidden) + ", so the inbox would be bypassed. Remove that");
        }
        if (!signature.isOverridable()) {
            throw problem(
                    method,
                    "is package-private, so the inbox would be bypassed in "
                            + signature.beanClass().getName() + ". Make it protected or public");
        }
    }

    private static void checkConsumer(Method method, String consumer) {
        if (consumer.isBlank() || consumer.length() > Inbox.MAX_CONSUMER) {
            throw problem(
                    method,
                    "has the consumer name '" + consumer + "'. Give it one with 1 to " + Inbox.MAX_CONSUMER
                            + " characters that are not all blank");
        }
    }

    private static int carrier(ConsumerSignature signature) {
        Method method = signature.method();
        Parameter[] parameters = method.getParameters();
        for (int i = 0; i < parameters.length; i++) {
            if (isEventId(signature, i)) {
                Class<?> type = parameters[i].getType();
                if (type != String.class && type != UUID.class) {
                    throw problem(method, "has an @EventId of type " + type.getName() + ". Make it a String or a UUID");
                }
                return i;
            }
        }
        for (int i = 0; i < parameters.length; i++) {
            Class<?> type = parameters[i].getType();
            if (is(type, MESSAGE) || EventAttributes.areIn(type)) {
                return i;
            }
        }
        throw problem(
                method,
                "has no parameter that provides the event's id. Add one: EventMetadata, a Message, a Kafka ConsumerRecord, the"
                        + " metadata of the connector, or the id itself as a String or UUID marked with @EventId"
                        + (signature.channels().isEmpty()
                                ? ""
                                : ". A consumer whose only parameter is its event needs none."
                                        + " In a test, do not call the method, but inject TestOutbox and call receive(\""
                                        + signature.channels().get(0) + "\", event)"));
    }

    private static boolean isEventId(ConsumerSignature signature, int parameter) {
        return signature.declarations().stream()
                .anyMatch(each -> each.getParameters()[parameter].isAnnotationPresent(EventId.class));
    }

    private void checkMessageParameter() {
        if (!channels().isEmpty()
                && method.getParameterCount() > 1
                && Arrays.stream(method.getParameterTypes()).anyMatch(type -> is(type, MESSAGE))) {
            throw problem(
                    method, "takes a Message and other parameters, which no connector passes. Take only the Message");
        }
    }

    private void checkReturnType() {
        Class<?> type = method.getReturnType();
        if (takesMessage() && !method.getParameterTypes()[carrier].isInterface()) {
            throw problem(method, "takes a class that implements Message. Declare the parameter as Message");
        }
        boolean fits = takesMessage()
                ? type == CompletionStage.class
                : type == void.class || type == Optional.class && channels().isEmpty();
        if (!fits) {
            throw problem(
                    method,
                    "returns " + type.getSimpleName()
                            + (takesMessage()
                                    ? ". With a Message return a CompletionStage<Void>"
                                    : ", which has no value for a duplicate, or completes only after the transaction."
                                            + " Return nothing"
                                            + (channels().isEmpty() ? " or an Optional" : "")));
        }
    }

    private void checkMessaging() {
        if (takesMessage() && signature.has("jakarta.transaction.Transactional")) {
            throw problem(
                    method,
                    "takes a Message and is @Transactional, so messages would be acknowledged before their transactions end. Remove that");
        }
        if (takesMessage() && signature.hasFaultTolerance("Retry")) {
            throw problem(
                    method,
                    "takes a Message and is @Retry, which never sees a failure, since the message is nacked. Take the payload or the connector's record instead of a Message");
        }
        if (signature.isOutgoing()) {
            throw problem(
                    method, "is @Outgoing, and what it sends is not part of its transaction. Fire an @Outboxed event");
        }
        Optional<String> unsafe = signature.acknowledgment().filter(UNSAFE_ACKNOWLEDGMENT::contains);
        if (unsafe.isPresent()) {
            throw problem(method, "has @Acknowledgment(" + unsafe.get() + "), so events may be lost. Remove that");
        }
    }

    static OutboxConfigurationException problem(Method method, String what) {
        return new OutboxConfigurationException("The @Idempotent method "
                + method.getDeclaringClass().getName() + "." + method.getName() + " " + what + ".");
    }

    String consumer() {
        return consumer;
    }

    Method method() {
        return method;
    }

    /** Whether both beans have the method from one {@code @Idempotent} declaration, as an alternative and its original do. */
    boolean isInheritedWith(IdempotentMethod other) {
        return signature.declarations().stream()
                .filter(other.signature.declarations()::contains)
                .anyMatch(each -> each.isAnnotationPresent(Idempotent.class)
                        || each.getDeclaringClass().isAnnotationPresent(Idempotent.class));
    }

    /** The channels that the method reads; empty if it is not called by Reactive Messaging. */
    Set<String> channels() {
        return new TreeSet<>(signature.channels());
    }

    /** A method that takes a JMS message counts as a message-driven bean's, which may also be declared in XML or delegate to it. */
    Caller caller() {
        if (!channels().isEmpty()) {
            return Caller.REACTIVE_MESSAGING;
        }
        boolean messageDriven = is(signature.beanClass(), "jakarta.jms.MessageListener")
                || Arrays.stream(method.getParameterTypes()).anyMatch(type -> is(type, "jakarta.jms.Message"));
        return messageDriven ? Caller.MESSAGE_DRIVEN_BEAN : Caller.APPLICATION;
    }

    boolean takesMessage() {
        return is(method.getParameterTypes()[carrier], MESSAGE);
    }

    /** Whether the caller says what the event's id is, where otherwise its headers do. */
    boolean takesId() {
        return isEventId(signature, carrier) || method.getParameterTypes()[carrier] == ReceivedEvent.class;
    }

    /** The attributes and headers of a call's event; empty if no argument has any. */
    Optional<EventMetadata> metadata(Object[] arguments, ClassLoader application) {
        Carriers carriers = takesMessage()
                ? IncomingMessage.of(carrier(arguments)).carriers(application)
                : new Carriers(Arrays.stream(withHeaders).mapToObj(i -> arguments[i]));
        return carriers.metadata();
    }

    /** What carries the event in a call. */
    Object carrier(Object[] arguments) {
        return arguments[carrier];
    }

    /** The event of a call, and the arguments with which the method is to be called. */
    record Delivery(ReceivedEvent event, List<Object> arguments) {}

    /** Reads the event from all arguments: one that looks like headers may be the body. */
    Delivery delivery(Object[] arguments, ClassLoader application, Consumer<Throwable> nack) {
        List<Object> passed = Arrays.asList(arguments.clone());
        if (isEventId(signature, carrier)) {
            Object id = Optional.ofNullable(carrier(arguments)).orElseThrow(this::withoutId);
            return new Delivery(ReceivedEvent.of(id.toString()), passed);
        }
        Type[] types = method.getGenericParameterTypes();
        Carriers carriers;
        if (takesMessage()) {
            IncomingMessage message = IncomingMessage.of(carrier(arguments));
            carriers = message.carriers(application);
            passed.set(carrier, message.withoutAcknowledgment(carriers, types[carrier], nack));
        } else {
            carriers = new Carriers(Arrays.stream(withHeaders).mapToObj(passed::get));
            for (int i = 0; i < arguments.length; i++) {
                // SmallRye passes a null payload for data_base64.
                if (arguments[i] != null || (i == 0 && !channels().isEmpty())) {
                    passed.set(i, carriers.toBinary(arguments[i], types[i]));
                }
            }
        }
        return new Delivery(carriers.event().orElseThrow(this::withoutId), passed);
    }

    private OutboxMessageException withoutId() {
        return withoutId(method);
    }

    static OutboxMessageException withoutId(Method method) {
        return new OutboxMessageException("An event without an id was delivered to "
                + method.getDeclaringClass().getName() + "." + method.getName()
                + ", so duplicates cannot be detected. Its producer must send CloudEvents attributes (ce_id)."
                + " For a typed consumer, 'outbox.consumer.<channel>.id-header' can name another header instead.");
    }
}
