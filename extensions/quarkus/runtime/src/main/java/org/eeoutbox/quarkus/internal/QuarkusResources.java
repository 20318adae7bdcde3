package org.eeoutbox.quarkus.internal;

import io.quarkus.agroal.runtime.AgroalDataSourceUtil;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.jpa.inbox.batch.BatchExtension;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.jpa.wiring.ModuleResources;
import org.eeoutbox.relay.channel.ChannelDeployment;

/** Supplies what a server has in JNDI, or adds through portable extensions. */
@Singleton
public class QuarkusResources {

    QuarkusResources() {}

    @Produces
    @Singleton
    static HostModule host(@Any Instance<Object> beans, EntityManager em, TransactionSynchronizationRegistry registry) {
        TransactionSynchronizationRegistry flushing = new FlushingRegistry(registry, em);
        ModuleResources resources = new ModuleResources() {
            @Override
            public EntityManager entityManager() {
                return em;
            }

            @Override
            public TransactionSynchronizationRegistry registry() {
                return flushing;
            }
        };
        return new HostModule(() -> resources, beans, QuarkusResources::dataSource);
    }

    private static DataSource dataSource(String origin, String name) {
        return AgroalDataSourceUtil.dataSourceIfActive(name)
                .orElseThrow(() -> new OutboxConfigurationException("There is no active data source '" + name
                        + "', which " + origin + " names. Configure it under 'quarkus.datasource'."));
    }

    /** It stays empty, since batches are {@linkplain Unsupported refused}. */
    @Produces
    @Singleton
    static BatchExtension batches() {
        return new BatchExtension();
    }

    /** Quarkus's messaging creates its channels from this, after the outbox has planned its own. */
    @Produces
    @OutboxOnly
    static Config messagingConfig(ChannelDeployment channels) {
        return channels.messagingConfig(ConfigProvider.getConfig());
    }
}
