package org.eeoutbox.spi.broker;

import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The attributes that a connector reads, by their bare names. A name that ends with {@code *} stands for all that begin
 * like it. Those that Reactive Messaging reads for every connector, such as {@code enabled}, may be left out. Immutable.
 *
 * @param outgoing those of an outgoing channel
 * @param incoming those of an incoming channel
 * @param complete {@code false} if other attributes may be read too, for example by a serializer of the application.
 *     Only misspellings of the listed ones are then reported.
 */
@NullMarked
public record KnownAttributes(Set<String> outgoing, Set<String> incoming, boolean complete) {

    /**
     * Copies the sets.
     *
     * @param outgoing copied
     * @param incoming copied
     * @param complete whether the connector reads no others
     */
    public KnownAttributes {
        outgoing = Set.copyOf(outgoing);
        incoming = Set.copyOf(incoming);
    }
}
