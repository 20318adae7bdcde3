package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxException;

/** Names the bean whose startup code has failed, and how to leave it out. A migration for another database is the usual case. */
class StartupCode implements Extension {
    private static final Pattern OF_THE_OUTBOX = Pattern.compile("org\\.eeoutbox\\.(jpa|relay|generated)\\..+");

    <T> void watch(@Observes ProcessObserverMethod<T, ?> event) {
        ObserverMethod<T> observer = event.getObserverMethod();
        Class<?> bean = observer.getBeanClass();
        if (observesStartup(observer) && !OF_THE_OUTBOX.matcher(bean.getName()).matches()) {
            event.configureObserverMethod().notifyWith(fired -> run(bean, () -> observer.notify(fired)));
        }
    }

    private static boolean observesStartup(ObserverMethod<?> observer) {
        return observer.getObservedType().equals(Startup.class)
                || observer.getObservedQualifiers().contains(Initialized.Literal.of(ApplicationScoped.class));
    }

    static void run(Class<?> bean, Runnable code) {
        try {
            code.run();
        } catch (OutboxException explained) {
            throw explained;
        } catch (RuntimeException e) {
            throw new IllegalStateException(
                    bean.getName() + " failed at startup. If it migrates the database or needs a server, leave it out"
                            + " with @OutboxTest(exclude = " + bean.getSimpleName()
                            + ".class). The test kit creates the"
                            + " tables of your entities and of the outbox itself, on H2. The failure was: " + e,
                    e);
        }
    }
}
