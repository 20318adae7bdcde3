package org.eeoutbox.jpa.wiring;

import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.eeoutbox.OutboxConfigurationException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The WAR or EJB jar that hosts the outbox: its resources, and the beans that it sees. Thread-safe. */
@NullMarked
public final class HostModule {
    private final Supplier<ModuleResources> factory;
    private final Instance<Object> beans;
    private final BiFunction<String, String, DataSource> dataSources;
    private volatile @Nullable ModuleResources injected;

    /** On a server, which has its data sources in JNDI. */
    HostModule(Supplier<ModuleResources> factory, Instance<Object> beans) {
        this(factory, beans, HostModule::lookUp);
    }

    /** The function takes the arguments of {@link #dataSource}. */
    public HostModule(
            Supplier<ModuleResources> factory,
            Instance<Object> beans,
            BiFunction<String, String, DataSource> dataSources) {
        this.dataSources = dataSources;
        this.factory = factory;
        this.beans = beans;
    }

    /** The container-managed EntityManager of the outbox's persistence unit. */
    public EntityManager entityManager() {
        return resources().entityManager();
    }

    /** The registry of the container's transaction manager. */
    public TransactionSynchronizationRegistry registry() {
        return resources().registry();
    }

    /**
     * Finds a data source.
     *
     * @param origin the setting that names it
     * @throws OutboxConfigurationException if there is none
     */
    public DataSource dataSource(String origin, String name) {
        return dataSources.apply(origin, name);
    }

    private static DataSource lookUp(String origin, String name) {
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException | ClassCastException e) {
            try {
                // On TomEE a persistence unit names its data source by the resource's id.
                return InitialContext.doLookup("openejb:Resource/" + name);
            } catch (NamingException | RuntimeException anotherServer) {
                // The first failure is the one to report.
            }
            throw new OutboxConfigurationException(
                    "There is no data source '" + name + "', which " + origin + " names. Create it in the server.", e);
        }
    }

    /** The module's beans, whatever their qualifiers. */
    public Instance<Object> beans() {
        return beans;
    }

    /** The module's beans of a type that have no qualifier. */
    public <T> Instance<T> defaultBeans(Class<T> type) {
        return beans.select(type, Default.Literal.INSTANCE);
    }

    /** GlassFish injects nothing while no module is being called, as in an EAR's startup observers. */
    private ModuleResources resources() {
        ModuleResources found = injected;
        if (found == null) {
            found = factory.get();
            if (found.registry() == null) {
                throw new IllegalStateException("The server cannot inject the outbox's resources on this thread yet."
                        + " Fire the event from a @Startup singleton, or after the application has started.");
            }
            if (found.entityManager() == null) {
                throw new OutboxConfigurationException("The server has not injected the outbox's EntityManager; its log"
                        + " says why. The module that contains the outbox must see the persistence unit."
                        + ModuleExtension.earAdvice());
            }
            injected = found;
        }
        return found;
    }
}
