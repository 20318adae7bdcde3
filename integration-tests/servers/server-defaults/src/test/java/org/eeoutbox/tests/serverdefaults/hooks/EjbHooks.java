package org.eeoutbox.tests.serverdefaults.hooks;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import org.jspecify.annotations.NullMarked;

/** The {@link Hooks} of an EJB, which has to be a top-level class. */
@NullMarked
@Singleton
@Startup
public class EjbHooks {
    @PostConstruct
    void fill() {
        Hooks.watch("EJB PostConstruct");
    }

    @PreDestroy
    void close() {
        Hooks.watch("EJB PreDestroy");
    }
}
