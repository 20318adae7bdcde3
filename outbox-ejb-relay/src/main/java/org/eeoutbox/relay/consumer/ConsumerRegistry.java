package org.eeoutbox.relay.consumer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.consumer.ConsumerSupport;
import org.eeoutbox.internal.consumer.Envelope;
import org.eeoutbox.internal.report.NodeDirectory;
import org.jspecify.annotations.Nullable;

/** The typed consumers of one deployment, by channel. Immutable. */
public final class ConsumerRegistry {

    private final Map<String, ConsumerChannel> channels = new TreeMap<>();
    private final Declarations declarations;
    private final ConsumerContext context;
    private final ParameterChecks checks;

    /**
     * Creates a channel for each plan.
     *
     * @param methods returns a channel's methods by consumer name, in the order in which they are called
     */
    ConsumerRegistry(
            List<ConsumerPlan> plans,
            Function<String, Map<String, List<ConsumerBean>>> methods,
            Declarations declarations,
            ConsumerContext context,
            ParameterChecks checks,
            Config config) {
        this.declarations = declarations;
        this.context = context;
        this.checks = checks;
        EventKnowledge knowledge = new EventKnowledge(declarations.facts().fired(), config, context.support());
        for (ConsumerPlan plan : plans) {
            channels.put(
                    plan.channel(),
                    new ConsumerChannel(plan, methods.apply(plan.channel()), context, knowledge, declarations));
        }
    }

    /** The channels that have consumers, as {@code @Incoming} names them. */
    public Set<String> channelNames() {
        return Set.copyOf(channels.keySet());
    }

    /** Returns the channels that have typed consumers, sorted by name. */
    public List<ConsumerChannel> channels() {
        return List.copyOf(channels.values());
    }

    /** Returns the channel with this {@code @Incoming} name. Throws if it has no typed consumer. */
    public ConsumerChannel channel(String name) {
        ConsumerChannel found = channels.get(name);
        if (found == null) {
            throw new OutboxConfigurationException("The channel '" + name
                    + "' has no typed consumer. Channels with typed consumers: " + channels.keySet() + ".");
        }
        return found;
    }

    /** Returns the plans, discovered classes and configuration from which the consumers were created. */
    public Declarations declarations() {
        return declarations;
    }

    /** Returns the inbox and transaction services that outbox-jpa provides for consumers. */
    public ConsumerSupport support() {
        return context.support();
    }

    /** Looks up the default store's list of nodes. */
    public NodeDirectory nodes() {
        return context.nodes().get();
    }

    /** Returns the access to the application's tenants; empty unless it has a {@code Tenants} bean. */
    public Optional<Tenancy> tenancy() {
        return context.tenancy();
    }

    /** Decrypts and deserializes a payload, without upcasting. A tombstone gives null. */
    public <T> @Nullable T decode(Envelope event, Class<T> type) {
        return type.cast(context.decoder().decode(event, new EventSelector.Choice(null, null, 0, type)));
    }

    /** Decrypts, upcasts and deserializes a payload, as for a call. A tombstone gives null. */
    public @Nullable Object decode(Envelope event, EventSelector.Choice choice) {
        return context.decoder().decode(event, choice);
    }

    /** What the deployment has reported about a class that a channel's consumers take, each with its fix. */
    public List<String> readProblems(String channel, EventSelector.Choice choice) {
        return checks.problemsOf(channel, choice.javaType());
    }

    /** Returns the event type and version that the channel's first method for exactly this class accepts. */
    public Optional<EventSelector.Choice> choiceOf(String channel, Class<?> type) {
        return Stream.ofNullable(channels.get(channel))
                .flatMap(ConsumerChannel::methods)
                .flatMap(each -> each.selector().choices().stream())
                .filter(choice -> choice.javaType().equals(type))
                .findFirst();
    }
}
