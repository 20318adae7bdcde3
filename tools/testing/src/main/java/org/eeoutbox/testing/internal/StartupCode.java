package org.eeoutbox.testing.internal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.ObserverException;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.enterprise.inject.spi.ProcessObserverMethod;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.eeoutbox.OutboxException;
import org.eeoutbox.internal.log.Causes;
import org.jboss.weld.exceptions.WeldException;

/** Orders the code that runs at startup, and names the bean whose code has failed. */
class StartupCode implements Extension {
    private static final Pattern OF_THE_OUTBOX = Pattern.compile("org\\.eeoutbox\\.(jpa|relay|generated)\\..+");

    private final TablePlan tables;
    private final boolean outboxStartsLast;
    private final List<Runnable> postponed = new ArrayList<>();

    /** With {@code outboxStartsLast}, the outbox looks for its tables only after the migrations, which may create them. */
    StartupCode(TablePlan tables, boolean outboxStartsLast) {
        this.tables = tables;
        this.outboxStartsLast = outboxStartsLast;
    }

    <T> void watch(@Observes ProcessObserverMethod<T, ?> event) {
        ObserverMethod<T> observer = event.getObserverMethod();
        Class<?> bean = observer.getBeanClass();
        if (observesStartup(observer) && !OF_THE_OUTBOX.matcher(bean.getName()).matches()) {
            event.configureObserverMethod().notifyWith(fired -> run(bean, () -> observer.notify(fired)));
        } else if (outboxStartsLast && observer.getObservedType().equals(Startup.class)) {
            event.configureObserverMethod().notifyWith(fired -> postponed.add(() -> observer.notify(fired)));
        }
    }

    /** Runs the outbox's observers that have waited for the application's startup code. */
    void finish() {
        postponed.forEach(Runnable::run);
    }

    private static boolean observesStartup(ObserverMethod<?> observer) {
        return observer.getObservedType().equals(Startup.class)
                || observer.getObservedQualifiers().contains(Initialized.Literal.of(ApplicationScoped.class));
    }

    private static Throwable unwrapped(Throwable failure) {
        return Causes.of(failure)
                .filter(each -> !(each instanceof WeldException
                        || each instanceof InvocationTargetException
                        || each instanceof ObserverException))
                .findFirst()
                .orElse(failure);
    }

    void run(Class<?> bean, Runnable code) {
        try {
            code.run();
        } catch (OutboxException explained) {
            throw explained;
        } catch (RuntimeException e) {
            if (tables.onServer()) {
                throw new IllegalStateException(
                        bean.getName() + " failed at startup: " + unwrapped(e)
                                + "\nIf it needs an application server, leave it out with @OutboxTest(exclude = "
                                + bean.getSimpleName() + ".class).",
                        e);
            }
            throw new IllegalStateException(
                    bean.getName() + " failed at startup. If it migrates the database or needs a server, leave it out"
                            + " with @OutboxTest(exclude = " + bean.getSimpleName()
                            + ".class). The test kit creates the"
                            + " tables of your entities and of the outbox itself, on H2. To run your migrations instead, set"
                            + " 'outbox.testing.database.url' to a server of your database. The failure was: " + e,
                    e);
        }
    }
}
