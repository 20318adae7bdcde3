package org.eeoutbox.testing.junit;

import jakarta.enterprise.inject.Instance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.jpa.capture.JsonbPayloadSerializer;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.consumer.ConsumerRegistry;
import org.eeoutbox.relay.delivery.manual.EventCodec;
import org.eeoutbox.testing.internal.Container;
import org.eeoutbox.testing.internal.Demarcation;

/**
 * Inspects and drives the outbox of an {@link OutboxTest}. Inject it, or take it as a parameter of a test method.
 *
 * <p>Nothing is published until {@link #relay} is called, and no broker is contacted. Each method returns when its work
 * is done, and lists are immutable snapshots. The methods that deliver events must be called outside a transaction. Not
 * thread-safe.
 */
public final class TestOutbox {
    private final Demarcation transactions;
    private final StoredEvents stored;
    private final EventCodec codec;
    private final Consumers consumers;
    private final ManualRelay relay;
    private final OperationsDatabase operations;
    private final TenantView tenant;

    TestOutbox(Container container) {
        Instance<Object> beans = container.beans();
        ConsumerRegistry registry = beans.select(ChannelExtension.class).get().registry(beans);
        transactions = beans.select(Demarcation.class).get();
        stored = new StoredEvents(
                container.dataSource(), beans.select(Schema.class).get());
        codec = new EventCodec(beans, registry, ConfigProvider.getConfig(), JsonbPayloadSerializer::new);
        consumers = new Consumers(
                registry,
                beans.select(Parking.class)::get,
                new ConfigReader(ConfigProvider.getConfig())
                        .get(Setting.TESTING_PARKING)
                        .flag());
        relay = new ManualRelay(beans, consumers);
        operations = beans.select(OperationsDatabase.class).get();
        tenant = new TenantView(registry.tenancy(), Optional.empty());
    }

    private TestOutbox(TestOutbox all, TenantView tenant) {
        this.transactions = all.transactions;
        this.stored = all.stored;
        this.codec = all.codec;
        this.consumers = all.consumers;
        this.relay = all.relay;
        this.operations = all.operations;
        this.tenant = tenant;
    }

    /**
     * Gives the same outbox as one tenant sees it. Its lists have only that tenant's events, with the aggregate ids that the
     * application gave them. Its {@code receive} delivers an event of that tenant, which need not exist, and its transactions
     * {@linkplain #runAs run as} that tenant. The other methods, such as {@link #relay}, still act on all tenants.
     *
     * @param name the tenant
     * @return a view of this outbox
     * @throws IllegalArgumentException if no tenant can have that name
     */
    public TestOutbox forTenant(String name) {
        return new TestOutbox(this, tenant.of(name));
    }

    /**
     * Runs code as a tenant, through the application's {@link org.eeoutbox.spi.Tenants} bean. It begins no transaction.
     *
     * @param name a tenant that exists
     * @param work the code
     * @throws IllegalArgumentException if the bean does not know the tenant
     * @throws IllegalStateException if the application has no such bean
     */
    public void runAs(String name, Runnable work) {
        tenant.of(name).run(work);
    }

    /**
     * Reads all committed events from the outbox tables, whether published or not. Parked copies are left out.
     *
     * @return the messages, in the order in which they were stored
     */
    public List<OutboxMessage> committed() {
        return read(StoredEvents.PENDING, StoredEvents.WAITING, StoredEvents.QUARANTINED, StoredEvents.PUBLISHED)
                .stream()
                .filter(message -> !isParked(message))
                .toList();
    }

    /**
     * Decrypts and deserializes the {@linkplain #committed() committed} events of one class.
     *
     * @param type an event class, or a sealed interface of event classes
     * @param <T> that class
     * @return the events, without tombstones
     */
    public <T> List<T> committed(Class<T> type) {
        return codec.decode(committed(), type);
    }

    /**
     * Lists what the relay has published, to a broker channel or to local consumers.
     *
     * @return the messages, in the order of their acks
     */
    public List<OutboxMessage> published() {
        return tenant.select(relay.published());
    }

    /**
     * Decrypts and deserializes the {@linkplain #published() published} events of one class.
     *
     * @param type an event class, or a sealed interface of event classes
     * @param <T> that class
     * @return the events, without tombstones
     */
    public <T> List<T> published(Class<T> type) {
        return codec.decode(published(), type);
    }

    /**
     * Reads the events that are yet to be published: new, scheduled, blocked or awaiting a retry.
     *
     * @return the messages, in the order in which they were stored
     */
    public List<OutboxMessage> pending() {
        return read(StoredEvents.PENDING, StoredEvents.WAITING);
    }

    /**
     * Reads the events that were stored for a later time, and have been neither cancelled nor tried.
     *
     * @return the messages, in the order in which they were stored
     */
    public List<OutboxMessage> scheduled() {
        return read(StoredEvents.SCHEDULED);
    }

    /**
     * Decrypts and deserializes the {@linkplain #scheduled() scheduled} events of one class.
     *
     * @param type an event class, or a sealed interface of event classes
     * @param <T> that class
     * @return the events, without tombstones
     */
    public <T> List<T> scheduled(Class<T> type) {
        return codec.decode(scheduled(), type);
    }

    /**
     * Reads the events that have failed permanently or used up their attempts.
     *
     * @return the messages, in the order in which they were stored
     */
    public List<OutboxMessage> quarantined() {
        return read(StoredEvents.QUARANTINED);
    }

    /**
     * From now on, parks a consumer's failed events on the channels that have {@code on-failure=park}, as a server
     * does. The aggregate's later events are parked behind them, and each later {@link #relay} gives a copy one attempt.
     * The kit does this from the start, unless {@code outbox.testing.parking} is false.
     *
     * @throws IllegalStateException if no channel has that setting
     */
    public void enableParking() {
        consumers.enableParking();
    }

    /**
     * Reads the {@linkplain #enableParking parked} copies that their consumers have yet to process. They are also among
     * the {@linkplain #pending() pending} or the {@linkplain #quarantined() quarantined} events.
     *
     * @return the copies, each on the channel {@code <channel>@<consumer>}, in the order in which they were stored
     */
    public List<OutboxMessage> parked() {
        return read(StoredEvents.PENDING, StoredEvents.WAITING, StoredEvents.QUARANTINED).stream()
                .filter(this::isParked)
                .toList();
    }

    private boolean isParked(OutboxMessage message) {
        return message.channel().filter(consumers.parkedChannels()::contains).isPresent();
    }

    /**
     * Publishes all that is due, including up to 1,000 events that consumers fire meanwhile. An event whose local
     * consumer fails gets one attempt per call, without the back-off or a wait that the consumer has asked for.
     *
     * @throws ConsumerFailedException if a consumer has failed {@linkplain #expectFailure unexpectedly}, once the other events are published
     */
    public void relay() {
        transactions.requireNone("relay()");
        stored.skipRetryDelays();
        relay.run(transactions
                .outside(() -> stored.in(StoredEvents.PENDING, StoredEvents.WAITING))
                .size());
        finishDelivery();
    }

    /**
     * Delivers every received or published event to its consumers again, with the same id, as after a crash.
     *
     * @throws ConsumerFailedException if a consumer has thrown
     * @throws IllegalStateException if there is no such event
     */
    public void redeliver() {
        transactions.requireNone("redeliver()");
        consumers.redeliver();
        finishDelivery();
    }

    /**
     * Serializes another service's event and {@linkplain #receive(OutboxMessage) delivers} it, with the aggregate id {@code test}.
     *
     * @param channel as {@code @Incoming} names it
     * @param event of a class that is {@code @Outboxed}, {@code @ConsumedEvent} or mapped in the configuration
     */
    public void receive(String channel, Object event) {
        receive(codec.encode(channel, event));
    }

    /**
     * {@linkplain #receive(OutboxMessage) Delivers} another service's JSON, as version 1 and with the aggregate id {@code test}.
     *
     * @param channel as {@code @Incoming} names it
     * @param type the event type
     * @param json the payload
     */
    public void receive(String channel, String type, String json) {
        receive(EventCodec.foreign(channel, type).json(json).build());
    }

    /**
     * Delivers another service's message once, under a new id, to the typed consumers of its channel. Its aggregate id
     * is its {@linkplain org.eeoutbox.EventMetadata#key key}, and without a payload it is a tombstone.
     *
     * @param message with the channel as {@code @Incoming} names it
     * @throws ConsumerFailedException if a consumer has thrown
     * @throws IllegalArgumentException if the channel has no typed consumer
     */
    public void receive(OutboxMessage message) {
        transactions.requireNone("receive()");
        String channel = known(message.channel().orElse(""), consumers.channels(), "Channels with typed consumers");
        consumers.fromOtherService(channel, tenant.stored(message));
        finishDelivery();
    }

    /**
     * Lets consumers fail with an exception for the rest of this test, without a {@link ConsumerFailedException}. Their events are
     * still parked or quarantined. Calls add up, and the test fails at its end if no such failure has followed.
     *
     * @param type a class or superclass of the consumer's exception, or of one of its causes
     */
    public void expectFailure(Class<? extends Throwable> type) {
        consumers.failures().expect(type);
    }

    /** {@linkplain #expectFailure Expects} at least one failure of a consumer, with any exception. */
    public void expectFailures() {
        expectFailure(Throwable.class);
    }

    /**
     * Makes a channel nack everything, as an unavailable broker does. Its events stay pending and use up no attempts.
     *
     * @param channel a channel of the outbox
     */
    public void failChannel(String channel) {
        relay.fail(known(channel, relay.channels(), "Channels of the outbox"));
    }

    /**
     * Ends the outage that {@link #failChannel} began.
     *
     * @param channel a channel of the outbox
     */
    public void restoreChannel(String channel) {
        relay.restore(known(channel, relay.channels(), "Channels of the outbox"));
    }

    /**
     * Lets time pass for the events that are {@linkplain #scheduled() scheduled} now. The next {@link #relay} publishes those
     * that have become due. No clock changes, so an event that is fired afterwards waits for its whole delay.
     *
     * @param time how much; calls add up
     * @throws IllegalArgumentException if it is negative
     */
    public void advanceTime(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("Time cannot go backwards: " + time + ". Pass a positive duration.");
        }
        transactions.requireNone("advanceTime()");
        stored.advance(time);
    }

    /** Makes all {@linkplain #scheduled() scheduled} events due for the next {@link #relay}. */
    public void releaseDelayed() {
        stored.releaseDelayed();
    }

    /**
     * Runs code in a new transaction, which commits unless the code throws or marks it for rollback.
     *
     * @param work the code
     */
    public void inTransaction(Runnable work) {
        tenant.run(() -> transactions.run(work));
    }

    /**
     * Runs code in a new transaction, and rolls that back.
     *
     * @param work the code
     */
    public void inRolledBackTransaction(Runnable work) {
        tenant.run(() -> transactions.runAndRollBack(work));
    }

    /**
     * Compares the application with a file in its repository, which records its event types, versions, aggregates,
     * channels, destinations, JSON fields, consumer names, parking and groups. A change fails if it would lose, reorder, misread or
     * repeat events that are stored or in flight. Additions pass, and so does a new version whose upcaster converts the recorded payloads.
     *
     * <pre>{@code
     * outbox.assertContract(Path.of("outbox-contract.json"), new OrderPlaced(new UUID(0, 1), new BigDecimal("19.99")));
     * }</pre>
     *
     * <p>With the system property {@code updateOutboxContract}, it also records additions in the file. The value {@code
     * incompatible} accepts every change.
     *
     * @param file the contract; Maven and Gradle resolve a relative path against the module's folder
     * @param samples at least one event of each class that the application publishes or consumes as JSON, with a value in
     *     every field. They are written to the file unencrypted
     * @throws AssertionError for an incompatible change, or if the file or a sample is missing
     * @throws IllegalArgumentException if a sample is not one of the application's events
     */
    public void assertContract(Path file, Object... samples) {
        List<Object> events = List.of(samples);
        new ContractCheck(file, new ApplicationContract(codec, relay.channels(), events), events).run();
    }

    /**
     * Gives access to what an operator can do, such as republishing a quarantined event.
     *
     * @return the operations, without a role check
     */
    public OutboxOperations operations() {
        return operations.as("test");
    }

    void assertExpectationsMet() {
        consumers.failures().assertExpectationsMet();
    }

    private void finishDelivery() {
        relay.quarantinePermanentFailures();
        consumers.failures().report();
    }

    private List<OutboxMessage> read(String... tables) {
        return tenant.select(transactions.outside(() -> stored.in(tables)));
    }

    private static String known(String channel, Set<String> channels, String label) {
        if (!channels.contains(channel)) {
            throw new IllegalArgumentException(
                    "Unknown channel '" + channel + "'. " + label + ": " + new TreeSet<>(channels) + ".");
        }
        return channel;
    }
}
