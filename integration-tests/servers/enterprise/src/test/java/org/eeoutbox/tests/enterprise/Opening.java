package org.eeoutbox.tests.enterprise;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;

/** Fires while the EJB jar starts, before or after the relay. */
@Singleton
@Startup
public class Opening {
    @Inject
    Event<Opened> opened;

    @PostConstruct
    void open() {
        opened.fire(new Opened("opening"));
    }
}
