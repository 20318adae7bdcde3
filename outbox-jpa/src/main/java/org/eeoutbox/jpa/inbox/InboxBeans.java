package org.eeoutbox.jpa.inbox;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.log.Log;
import org.eeoutbox.jpa.capture.CaptureDeployment;

/** Makes the parts that are plain Java into beans, and looks at the settings when the application starts. */
@ApplicationScoped
public class InboxBeans {

    private static final System.Logger LOG = Log.named("org.eeoutbox.inbox");

    @Produces
    @Singleton
    static InboxSettings settings(InboxDeployment deployment) {
        return new InboxSettings(deployment.config());
    }

    @Produces
    @Singleton
    static KeyScopes scopes(InboxDeployment deployment) {
        return new KeyScopes(deployment.signatures());
    }

    @Produces
    @Singleton
    static Deliveries deliveries(InboxDeployment deployment) {
        boolean withAggregate = new ConfigReader(deployment.config())
                .get(Setting.LOG_AGGREGATE_ID)
                .flag();
        InboxOnlyFailures inboxOnly =
                new InboxOnlyFailures(deployment.typedConsumers(), deployment.callers(), InstantSource.system());
        return new Deliveries(deployment.consumers(), inboxOnly, System::nanoTime, withAggregate);
    }

    /**
     * WildFly finds the bean's resources on a thread of the container's only, and the first to need it may be one of the
     * broker's, which waits for this ({@link CaptureDeployment#awaitStart}). Payara may not have bound their names yet;
     * there the bean is made when it is needed.
     */
    void prepare(@Observes @Priority(0) @Initialized(ApplicationScoped.class) Object start, TransactionalInbox inbox) {
        try {
            inbox.prepare();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "The inbox is not available yet.", e);
        }
    }

    void start(@Observes Startup startup, InboxDeployment deployment) {
        if (!deployment.consumers().isEmpty()) {
            RetentionAdvice.of(deployment.config()).forEach(InboxLog::warn);
        }
    }
}
