package org.eeoutbox.simulation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.eeoutbox.Outbox;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.operations.OutboxOperations;
import org.eeoutbox.simulation.host.Application;
import org.eeoutbox.simulation.host.Database;
import org.eeoutbox.simulation.host.Databases;
import org.eeoutbox.simulation.oracle.Consumer;

/** A database and the applications on it, for one run after the other. Confined to one thread. */
final class Site implements AutoCloseable {

    private record Version(Settings settings, Set<Consumer> consumers) {}

    private final Database database;

    /** An application without consumers, so that firing an event tells those with consumers nothing about its type. */
    private final Application producer;

    private final Map<Version, Application> deployed = new HashMap<>();

    Site(Databases databases) throws SQLException {
        database = databases.create();
        Map<String, String> config = new HashMap<>(Settings.COMMON);
        config.put("outbox.relay", "off");
        config.put("outbox.channels", Settings.CHANNEL);
        producer = new Application(database, config, List.of(Beans.Appender.class));
        Tables.create(source());
    }

    DataSource source() {
        return database.source();
    }

    void append(OutboxMessage message) {
        producer.call(() -> {
            producer.beans()
                    .select(Beans.Appender.class)
                    .get()
                    .append(producer.beans().select(Outbox.class).get(), message);
            return message;
        });
    }

    OutboxOperations operations() {
        return producer.call(
                () -> producer.beans().select(OperationsDatabase.class).get().as("simulation"));
    }

    Application application(Settings settings, Set<Consumer> consumers) {
        return deployed.computeIfAbsent(new Version(settings, Set.copyOf(consumers)), version -> {
            List<Class<?>> beans = new ArrayList<>();
            consumers.forEach(consumer -> beans.add(Beans.of(consumer)));
            if (settings.firesRefunds()) {
                beans.add(Beans.FiresRefunds.class);
            }
            return new Application(database, settings.config(consumers), beans);
        });
    }

    void undeploy() {
        deployed.values().forEach(Application::close);
        deployed.clear();
    }

    @Override
    public void close() {
        undeploy();
        producer.close();
        database.close();
    }
}
