package org.eeoutbox.jms;

/** With outbox-starter-local and outbox-jms alone. */
class DirectPayaraServerIT extends PayaraServerIT {
    @Override
    boolean hasReactiveMessaging() {
        return false;
    }
}
