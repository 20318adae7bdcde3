package org.eeoutbox.internal.report;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * What one run of a node consumes. It never changes, so it is written once and can be cached.
 *
 * @param id new for each run
 * @param application the name that its configuration gives it, as {@link #named} returns it; or else its deployment's name
 * @param consumers those of all channels
 */
public record NodeDescription(UUID id, String application, List<DescribedConsumer> consumers) {

    /**
     * Finds the consumers that divide a channel's events with another node.
     *
     * @param source the channel as that node reads it
     * @return none if this node does not read it, or does so in another group
     */
    public List<DescribedConsumer> competingFor(DescribedConsumer.Source source) {
        return consumers.stream()
                .filter(each -> each.source().competesWith(source))
                .toList();
    }

    /**
     * Marks a configured name, so that it differs from any deployment's name. Most sources do so by themselves.
     *
     * @param name such as {@code outbox.source}
     * @return what is stored
     */
    public static String named(String name) {
        return name.contains("/") || name.contains(":") ? name : "name:" + name;
    }

    /**
     * Compares two nodes' applications. Deployments' names prove nothing, since blue and green differ in them.
     *
     * @param other any node
     * @return whether both have a configured name, and those differ
     */
    public boolean isOtherApplicationThan(NodeDescription other) {
        return hasConfiguredName() && other.hasConfiguredName() && !hasNameOf(other);
    }

    /**
     * Tells where the application's name is from.
     *
     * @return false for a deployment's name
     */
    public boolean hasConfiguredName() {
        return application.equals(named(application));
    }

    /**
     * Compares two nodes' names. A stored row may have a configured name without its mark.
     *
     * @param other any node
     * @return whether they are equal
     */
    public boolean hasNameOf(NodeDescription other) {
        return named(application).equals(named(other.application));
    }

    /**
     * Selects some consumers.
     *
     * @param wanted those to keep
     * @return the same node with only those
     */
    public NodeDescription with(Predicate<DescribedConsumer> wanted) {
        return new NodeDescription(
                id, application, consumers.stream().filter(wanted).toList());
    }
}
