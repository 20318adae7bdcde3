package org.eeoutbox.tests.serverdefaults.ledger;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** Gives the {@link Bookkeeper} a backlog. */
@NullMarked
@Singleton
@Startup
public class FirstCharges {
    @Inject
    Event<Bookkeeper.Charged> events;

    @PostConstruct
    void fire() {
        for (int i = 0; i < 20; i++) {
            events.fire(new Bookkeeper.Charged("account-" + i, 0));
        }
    }
}
