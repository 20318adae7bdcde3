package org.eeoutbox.internal.relay;

import java.util.Set;

/** The bean from which capture learns for which channels it must not store events. Absent without the relay's jar. */
public interface UnpublishedChannels {

    /**
     * Lists the channels that an event class names, but that the relay leaves out because they have no destination.
     *
     * @param capture the loader of the caller's classes, since each WAR of an EAR may have an outbox
     * @return none if the relay is off, or is another WAR's
     */
    Set<String> unpublishedChannels(ClassLoader capture);
}
