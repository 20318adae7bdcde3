package org.eeoutbox.jms;

/** With outbox-starter-local and outbox-jms alone. */
class DirectWildFlyIT extends WildFlyIT {
    @Override
    boolean hasReactiveMessaging() {
        return false;
    }
}
