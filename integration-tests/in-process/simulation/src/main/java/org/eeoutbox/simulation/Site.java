package org.eeoutbox.simulation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Databases;
import org.eeoutbox.simulation.oracle.Consumer;
import org.jspecify.annotations.Nullable;

/** A database and the applications on it, for one run after the other. Confined to one thread. */
final class Site implements AutoCloseable {

    private record Version(Map<String, String> config, Set<Class<?>> beans) {}

    private final Database database;

    /** An application without consumers, so that firing an event tells those with consumers nothing about its type. */
    private final Application producer;

    private @Nullable Application withTenants;

    private final Map<Version, Application> deployed = new HashMap<>();

    Site(Databases databases) throws SQLException {
        database = databases.create();
        producer = newProducer(List.of(Beans.Appender.class));
        Tables.create(source());
    }

    private Application newProducer(List<Class<?>> beans) {
        Map<String, String> config = new HashMap<>(Settings.COMMON);
        config.put("outbox.relay", "off");
        config.put("outbox.channels", Settings.CHANNEL);
        return new Application(database, config, beans);
    }

    DataSource source() {
        return database.source();
    }

    /** The tenant is empty in an application without tenants. */
    void append(String tenant, OutboxMessage message) {
        Application application = tenant.isEmpty() ? producer : tenantsProducer();
        application.call(() -> {
            Beans.Appender appender =
                    application.beans().select(Beans.Appender.class).get();
            Outbox outbox = application.beans().select(Outbox.class).get();
            new Beans.ShopTenants().runAs(tenant, () -> appender.append(outbox, message));
            return message;
        });
    }

    private Application tenantsProducer() {
        if (withTenants == null) {
            withTenants = newProducer(List.of(Beans.Appender.class, Beans.ShopTenants.class));
        }
        return withTenants;
    }

    OutboxOperations operations() {
        return producer.call(
                () -> producer.beans().select(OperationsDatabase.class).get().as("simulation"));
    }

    OutboxInspection inspection() {
        return producer.call(
                () -> producer.beans().select(OperationsDatabase.class).get().inspectAs("simulation"));
    }

    Application application(Settings settings, Set<Consumer> consumers) {
        List<Class<?>> beans = new ArrayList<>();
        consumers.forEach(consumer -> beans.add(Beans.of(consumer)));
        beans.add(Beans.Recorder.class);
        if (settings.hasTenants()) {
            beans.add(Beans.ShopTenants.class);
        }
        if (settings.firesRefunds()) {
            beans.add(Beans.FiresRefunds.class);
        }
        return application(settings.config(consumers), beans);
    }

    Application application(Map<String, String> config, List<Class<?>> beans) {
        return deployed.computeIfAbsent(
                new Version(config, Set.copyOf(beans)), version -> new Application(database, config, beans));
    }

    void undeploy() {
        deployed.values().forEach(Application::close);
        deployed.clear();
    }

    @Override
    public void close() {
        undeploy();
        Optional.ofNullable(withTenants).ifPresent(Application::close);
        producer.close();
        database.close();
    }
}
