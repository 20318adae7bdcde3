package org.eeoutbox.jms;

/** The same tests where the relay feeds the connector itself, without Reactive Messaging. */
class DirectArtemisIT extends ArtemisIT {
    @Override
    protected boolean usesReactiveMessaging() {
        return false;
    }
}
