package org.eeoutbox.jms;

/** With outbox-starter-local and outbox-jms alone. */
class DirectLibertyIT extends LibertyIT {
    @Override
    boolean hasReactiveMessaging() {
        return false;
    }
}
