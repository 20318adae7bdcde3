package org.eeoutbox.jms;

import org.junit.jupiter.api.Tag;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
@Tag("full")
class DirectArtemisIT extends ArtemisIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
