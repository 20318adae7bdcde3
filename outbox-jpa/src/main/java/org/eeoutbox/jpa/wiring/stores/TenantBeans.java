package org.eeoutbox.jpa.wiring.stores;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.transaction.Status;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.internal.config.ConfigReader;
import org.eeoutbox.internal.config.Setting;
import org.eeoutbox.internal.host.ApplicationLoader;
import org.eeoutbox.jpa.wiring.HostModule;
import org.eeoutbox.spi.Tenants;

/** Connects the stores to the application's {@link Tenants} bean. */
@ApplicationScoped
public class TenantBeans {

    private static final String CDC_KEY = Setting.CDC_URL.key();

    /** For CDI. */
    protected TenantBeans() {}

    /** The application's bean is created at its first use, since it may inject beans of the outbox. */
    @Produces
    @Singleton
    static JdbcStores stores(
            JdbcStore defaultStore, JdbcStore.Shared shared, HostModule host, OutsideTransaction outside) {
        return new JdbcStores(
                defaultStore,
                shared,
                new JdbcStores.Host(
                        new Lazy<>(() -> find(host.beans().select(Tenants.class))),
                        oneStoreOnly(shared.settings()),
                        suspending(host, outside),
                        System::nanoTime));
    }

    @Produces
    @Singleton
    static CurrentStore current(JdbcStores stores, HostModule host, OutsideTransaction outside) {
        return new CurrentStore(stores, suspending(host, outside));
    }

    private static Optional<Tenants> find(Instance<Tenants> beans) {
        if (beans.isAmbiguous()) {
            throw new OutboxConfigurationException("The application has several beans of type "
                    + Tenants.class.getName() + ": "
                    + beans.handlesStream()
                            .map(bean -> bean.getBean().getBeanClass().getName())
                            .sorted()
                            .toList()
                    + ". Remove all but one, or make one an @Alternative with a @Priority.");
        }
        return beans.isUnsatisfied() ? Optional.empty() : Optional.of(beans.get());
    }

    private static Optional<String> oneStoreOnly(StoreSettings settings) {
        if (settings.reader().isPresent()) {
            return Optional.of("the external reader (outbox.relay=external)");
        }
        return new ConfigReader(ConfigProvider.getConfig(ApplicationLoader.of(TenantBeans.class)))
                .text(CDC_KEY)
                .map(url -> "CDC (" + CDC_KEY + ")");
    }

    private static Consumer<Runnable> suspending(HostModule host, OutsideTransaction outside) {
        return step -> {
            if (host.registry().getTransactionStatus() == Status.STATUS_NO_TRANSACTION) {
                step.run();
            } else {
                outside.run(step);
            }
        };
    }
}
