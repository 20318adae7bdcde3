package org.eeoutbox.internal.report;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.eeoutbox.internal.consumer.CallJournal;
import org.eeoutbox.internal.consumer.Subscription;

/**
 * Which nodes run which consumers, and which of those are paused. {@link Liveness} says for how long a node counts as running. A
 * thread-safe CDI bean of outbox-jpa, for the default store. Each method throws {@link org.eeoutbox.OutboxStoreException} if the database fails.
 */
public interface NodeDirectory {

    /**
     * What a node reads at each heartbeat, in one statement.
     *
     * @param paused the parking channels of the paused consumers
     * @param kept the parking channels of the consumers that are {@linkplain #keep kept}
     * @param running the described nodes that run
     * @param silent the described nodes that have neither stopped cleanly nor been seen lately
     */
    record Poll(Set<String> paused, Set<String> kept, Set<UUID> running, Set<UUID> silent) {}

    /**
     * A stored description.
     *
     * @param node the description
     * @param describedAt when it was written, by the database's clock
     */
    record Entry(NodeDescription node, Instant describedAt) {}

    /**
     * Stores a node's description, and removes those of nodes that are long gone.
     *
     * @param node this node
     * @return false if the roles have not been renewed since the migration
     */
    boolean describe(NodeDescription node);

    /**
     * Reads the pauses and the nodes.
     *
     * @return empty if the tables are missing or access is denied
     */
    Optional<Poll> poll();

    /**
     * Reads descriptions.
     *
     * @param nodes at least one id
     * @return those that exist, by id
     */
    Map<UUID, Entry> read(Set<UUID> nodes);

    /**
     * Reads all descriptions and reports.
     *
     * @return an empty one if access is denied
     */
    Registry registry();

    /**
     * Records that consumers are {@linkplain Registry#toKeep kept}, although a node without them may outlive theirs.
     *
     * @param consumers of any running nodes
     */
    void keep(List<DescribedConsumer> consumers);

    /**
     * An event type that a consumer takes, or has taken in some release.
     *
     * @param consumer the consumer's name
     * @param type the event type
     * @param until the latest time at which a node with that method may have run, by the database's clock
     */
    record TypeUse(String consumer, String type, Instant until) {}

    /**
     * Reads which types of a channel have ever had a consumer.
     *
     * @param channel as {@code @Incoming} names it
     * @return those of all applications; none if access is denied
     */
    List<TypeUse> typeUses(String channel);

    /**
     * Reads the descriptions of a channel's consumers, including those of releases that no longer run.
     *
     * @param channel as {@code @Incoming} names it
     * @return those of all applications, the newest first; none if access is denied
     */
    List<DescribedConsumer> everDescribed(String channel);

    /**
     * Finds the consumers that operators have paused.
     *
     * @return their {@linkplain Subscription#ownChannel parking channels}
     */
    Set<String> paused();

    /**
     * Records a node's consumers, so that operators can pause them.
     *
     * @param consumers all consumers of the node
     */
    void register(List<Subscription> consumers);

    /**
     * Opens the {@link CallJournal} of this store.
     *
     * @return the journal, without reaching the database
     */
    CallJournal journal();
}
