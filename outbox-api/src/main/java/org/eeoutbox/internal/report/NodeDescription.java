package org.eeoutbox.internal.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What one run of a node consumes. It never changes, so it is written once and can be cached.
 *
 * @param id new for each run
 * @param application the name that its configuration gives it, as {@link #named} returns it; or else its deployment's name
 * @param consumers those of all channels
 */
public record NodeDescription(UUID id, String application, List<DescribedConsumer> consumers) {

    /** The consumers that divide a channel's events with another node; none if this one reads it in another group. */
    List<DescribedConsumer> competingFor(DescribedConsumer.Source source) {
        return consumers.stream()
                .filter(each -> each.source().competesWith(source))
                .toList();
    }

    /**
     * {@return the consumers that divide a channel's events with another node, if this one parks copies for others}
     *
     * @param source the channel as that node reads it
     */
    public List<DescribedConsumer> sharingCopiesWith(DescribedConsumer.Source source) {
        return competingFor(source).stream()
                .filter(each -> each.source().sharesCopies())
                .toList();
    }

    /** {@return the consumers of each channel on which this node parks copies for others} */
    public Map<DescribedConsumer.Source, List<DescribedConsumer>> sharingCopies() {
        return consumers.stream()
                .filter(each -> each.source().sharesCopies())
                .collect(Collectors.groupingBy(DescribedConsumer::source));
    }

    Optional<DescribedConsumer> find(String ownChannel) {
        return consumers.stream()
                .filter(each -> each.ownChannel().equals(ownChannel))
                .findFirst();
    }

    /** {@return the application's name as it was configured} */
    public String shownName() {
        return application.replaceFirst("^name:", "");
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

    NodeDescription with(Predicate<DescribedConsumer> wanted) {
        return new NodeDescription(
                id, application, consumers.stream().filter(wanted).toList());
    }
}
