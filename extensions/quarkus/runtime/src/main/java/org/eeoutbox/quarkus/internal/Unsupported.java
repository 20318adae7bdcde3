package org.eeoutbox.quarkus.internal;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.BeanManager;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.relay.channel.ChannelDeployment;
import org.eeoutbox.relay.consumer.ConsumerPlan;
import org.eeoutbox.spi.Tenants;

/** Fails the start or the build of an application that uses what this host lacks. */
public final class Unsupported {

    private Unsupported() {}

    /** Creates the error. */
    public static OutboxConfigurationException feature(String feature, String fix) {
        return new OutboxConfigurationException("On Quarkus, the outbox does not support " + feature + ". " + fix);
    }

    /** Both are safe only with portable extensions, which watch the application's observers and transactions. */
    static void refuse(ChannelDeployment channels, BeanManager beans) {
        for (ConsumerPlan plan : channels.consumerPlans()) {
            if (plan.settings().batchSize() > 1) {
                throw feature("batches", "Remove the 'batch-size' of the consumers of '" + plan.channel() + "'.");
            }
        }
        if (!beans.getBeans(Tenants.class, Any.Literal.INSTANCE).isEmpty()) {
            throw feature("tenants", "Remove the bean of type " + Tenants.class.getName() + ".");
        }
    }
}
