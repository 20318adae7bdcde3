package org.eeoutbox;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes the effect of a method happen once for each event, however often the event is delivered.
 *
 * <pre>{@code
 * @Incoming("orders")
 * @Idempotent("billing")
 * public void bill(OrderPlaced order) {
 *     em.persist(Invoice.of(order));
 * }
 * }</pre>
 *
 * <p>The method runs in the active JTA transaction, or in one that is begun for it; if it takes a {@code Message}, always
 * in one of its own. In the same transaction the event's id is stored under the consumer's name; if it is there already,
 * the method is not called and the delivery counts as done. Of two threads that bring one event at the same moment, one
 * waits for the other and then finds a duplicate.
 * Whatever the method throws, also a checked exception, marks the transaction for rollback, so that no id stays and the
 * next delivery is processed. Only what takes part in the transaction is covered: not a mail, not a call to another
 * service.
 *
 * <p><b>A typed consumer</b>, as above, needs no parameter for the id: the outbox calls it and acks after the commit.
 * It may return a {@code CompletionStage}, which on an application server must be complete when the method returns.
 * Methods that take different event types may share a name. To call one from your own code, give it an
 * {@link EventMetadata} parameter.
 *
 * <p>Otherwise <b>the id</b> comes from the first parameter that has one: a parameter marked with {@link EventId}; a
 * {@link ReceivedEvent}; a Reactive Messaging {@code Message}, whose metadata is looked at; a Kafka
 * {@code ConsumerRecord}; the metadata of SmallRye's connectors ({@code IncomingKafkaRecordMetadata},
 * {@code IncomingAmqpMetadata}, {@code IncomingJmsMessageMetadata}, {@code IncomingRabbitMQMetadata},
 * {@code CloudEventMetadata}); a {@code jakarta.jms.Message}; a {@code Map} with headers. Of headers and properties
 * those of CloudEvents count, {@code ce_id}, {@code ce-id}, {@code cloudEvents:id} or {@code cloudEvents_id}; so do the
 * attributes by which the order is checked, {@code sequence} and {@code previoussequence}. The prefix of the transport's
 * own binding wins over the others, and a transport's headers win over a {@code Map}. A structured-mode CloudEvent
 * is identified by its envelope, and the method receives its data as the payload or the record's value.
 *
 * <p><b>The order</b> of each aggregate's events is checked where they tell it, see
 * {@code outbox.inbox.<consumer>.order}: {@code warn} (default) and {@code ignore} call the method all the same,
 * {@code reject} throws an {@link OutboxOrderException}, and {@code reject-late} does so only for an event that arrives
 * after a later one.
 *
 * <p><b>Acknowledgment.</b> An {@code @Incoming} method that is not a typed consumer
 * either has a payload as its parameter and returns nothing; the
 * connector acknowledges when it has returned, which is after the commit. Or it has a {@code Message} and returns a
 * {@code CompletionStage}, which must be complete when the method returns, since nothing that happens later is part of
 * the transaction; the outbox acks the message after the commit. If the method throws, returns a failed stage or nacks the
 * message, the transaction is rolled back and the message is nacked; the method's own ack has no effect. Such a method cannot have {@code @Transactional} or
 * {@code @Retry}, which would come too late. {@code @Acknowledgment(PRE_PROCESSING)} and
 * {@code NONE} are refused, and so is {@code @Outgoing}: what such a method returns is not part of the transaction; fire
 * an {@link Outboxed} event. A method that is not {@code @Incoming} returns nothing or an {@code Optional}, which is
 * empty for a duplicate.
 *
 * <p>The interceptor comes after those of MicroProfile Fault Tolerance, so {@code @Retry} begins a new transaction for
 * each attempt. {@code @Transactional} on the same method is not needed; with it, all attempts share one, and {@code reject}
 * lets the second event of an aggregate pass when the first has failed. As with every interceptor, a call from within the
 * same bean is not seen.
 *
 * <p>An override keeps the annotation of the method that it overrides or implements, unless it has its own. On a class, it
 * applies to the methods that the class declares, and to the {@code @Incoming} methods that it inherits. In a subclass it still applies
 * to those that are {@code @Incoming} or get an event's id; the others, such as the steps of a template method, are plain methods.
 * The nearest annotation names the consumer: the outbox looks at the method and its class, then at each method that it overrides
 * or implements and their classes, and last at the classes that inherit the method. A stereotype can carry the annotation too.
 *
 * <p>Beans of one application that override one method for different channels, and inherit its name, each process an event once.
 * To let them share their duplicates, write the name on each of them.
 *
 * <p>A method that cannot be served fails the deployment. That includes one that the container cannot intercept, because it is
 * private, static or final, or is package-private and inherited from another package.
 */
@Documented
@InterceptorBinding
@Target({ElementType.METHOD, ElementType.TYPE})
@Retention(RetentionPolicy.RUNTIME)
public @interface Idempotent {

    /**
     * The name of the consumer: events are processed once for each name. Two methods that do different things with the
     * same events need different names. Do not change it later, or events that are delivered again count as new.
     *
     * @return a name, not blank, at most {@value Inbox#MAX_CONSUMER} characters
     */
    @Nonbinding
    String value();
}
