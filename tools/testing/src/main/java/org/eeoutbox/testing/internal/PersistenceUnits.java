package org.eeoutbox.testing.internal;

import static java.util.Objects.requireNonNull;

import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceContextType;
import jakarta.persistence.PersistenceUnit;
import jakarta.persistence.spi.PersistenceUnitInfo;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eeoutbox.OutboxConfigurationException;
import org.jboss.weld.injection.spi.JpaInjectionServices;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jboss.weld.injection.spi.helpers.SimpleResourceReference;

/** Starts the application's persistence units, and injects {@code @PersistenceContext} and {@code @PersistenceUnit}. */
final class PersistenceUnits implements JpaInjectionServices, AutoCloseable {
    private final List<UnitDescriptor> units;
    private final Database database;
    private final TablePlan tables;
    private final Map<String, ScopedEntityManager> started = new ConcurrentHashMap<>();

    PersistenceUnits(List<UnitDescriptor> units, Database database, TablePlan tables) {
        this.tables = tables;
        this.units = units;
        this.database = database;
    }

    Stream<String> dataSourceNames() {
        return units.stream()
                .flatMap(unit -> Stream.concat(unit.texts("jta-data-source"), unit.texts("non-jta-data-source")));
    }

    void start(Config config, List<Class<?>> application, BeanManager beans) throws IOException, SQLException {
        for (UnitDescriptor unit : units) {
            UnitSettings settings = new UnitSettings(unit, config, tables);
            Map<Object, Object> properties = new HashMap<>(settings.properties());
            properties.put("jakarta.persistence.bean.manager", beans);
            PersistenceUnitInfo info = unit.info(database.source(), settings.properties(), application);
            if (tables.schemasAreDatabases()) {
                new MappedSchemas(info).refuseAny();
            } else if (settings.needsSchemas()) {
                new MappedSchemas(info).createIn(database);
            }
            if (tables.onServer() && settings.hasDefaultSchema()) {
                MigrationTools.warnOfDerivedTables(unit.name());
            }
            properties.putAll(BeanValidation.propertiesFor(info, beans));
            started.put(
                    unit.name(),
                    new ScopedEntityManager(settings.provider().createContainerEntityManagerFactory(info, properties)));
            if (unit.hasOutbox() && settings.hasDefaultSchema()) {
                // The outbox creates this table from its own script.
                database.execute("DROP TABLE IF EXISTS outbox_event");
            }
        }
    }

    @Override
    public ResourceReferenceFactory<EntityManager> registerPersistenceContextInjectionPoint(InjectionPoint point) {
        PersistenceContext context = annotation(point, PersistenceContext.class);
        return () -> {
            if (context.type() == PersistenceContextType.EXTENDED) {
                throw Proxies.unsupported("The extended persistence context " + point.getMember());
            }
            return new SimpleResourceReference<>(Proxies.of(
                    EntityManager.class,
                    (method, arguments) -> unit(context.unitName()).call(method, arguments)));
        };
    }

    @Override
    public ResourceReferenceFactory<EntityManagerFactory> registerPersistenceUnitInjectionPoint(InjectionPoint point) {
        String name = annotation(point, PersistenceUnit.class).unitName();
        return () -> new SimpleResourceReference<>(unit(name).factory());
    }

    /** Of the field or the setter. */
    private static <A extends Annotation> A annotation(InjectionPoint point, Class<A> type) {
        return requireNonNull(
                point.getMember() instanceof Method setter
                        ? setter.getAnnotation(type)
                        : point.getAnnotated().getAnnotation(type));
    }

    private ScopedEntityManager unit(String name) {
        return units.stream()
                .filter(unit -> name.isEmpty() ? isDefault(unit) : unit.name().equals(name))
                .findFirst()
                .map(unit -> started.get(unit.name()))
                .orElseThrow(() -> new OutboxConfigurationException(
                        "There is no persistence unit '" + name + "'; known are " + started.keySet() + "."));
    }

    private boolean isDefault(UnitDescriptor unit) {
        return unit.hasOutbox() || units.size() == 1;
    }

    @Override
    public void cleanup() {}

    @Override
    public void close() {
        started.values().forEach(unit -> unit.factory().close());
    }
}
