package org.eeoutbox.relay.kafka;

import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.BeforeShutdown;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.interceptor.Interceptor;
import org.jspecify.annotations.Nullable;

/** Installs a {@link SaslProvider} for the life of a deployment that has kafka-clients. */
public class SaslExtension implements Extension {

    private volatile @Nullable SaslProvider provider;

    /** For the container. */
    public SaslExtension() {}

    /** After the outbox's validation, and before Reactive Messaging connects its channels. */
    void install(@Observes @Priority(Interceptor.Priority.APPLICATION + 1) AfterDeploymentValidation event) {
        try {
            Class.forName(SaslProvider.KAFKA_HANDLER, false, SaslExtension.class.getClassLoader());
            SaslProvider created = new SaslProvider();
            created.install();
            provider = created;
        } catch (ClassNotFoundException | SecurityException e) {
            // There is no client, or it is left with Kafka's providers, which serve one application.
        }
    }

    void uninstall(@Observes BeforeShutdown event) {
        SaslProvider installed = provider;
        if (installed != null) {
            installed.uninstall();
        }
    }
}
