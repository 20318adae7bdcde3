package org.eeoutbox.tests.releases;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.quickstart.GettingStarted;

/** Runs the {@link ReleasedPrograms} on several releases' jars and one database. Each has its own topics, so a test chooses who receives. */
final class ProgramCluster extends ReleaseCluster {

    enum Jars {
        RELEASE_5("b5f81a92"),
        RELEASE_6("fa31292d"),
        TODAY("today");

        private final String id;

        Jars(String id) {
            this.id = id;
        }
    }

    /** The topic of each channel. */
    private static final Map<String, String> TOPICS = Map.of(
            "search", "events",
            "reports", "events",
            "payments", "payments",
            "template", "template",
            "headings", "headings");

    private static final String CONFIG = """
            outbox.schema=create
            outbox.attempts.min-delay=100ms
            outbox.attempts.max-delay=1s
            outbox.consumer.payments.on-failure=park
            outbox.inbox.projection.order=reject
            kafka.bootstrap.servers=%s
            """;

    private static final String CHANNEL = """
            mp.messaging.incoming.%1$s.connector=smallrye-kafka
            mp.messaging.incoming.%1$s.topic=%2$s-%3$s
            mp.messaging.incoming.%1$s.group.id=%2$s-%1$s
            """;

    ProgramCluster(Path directory) {
        super(directory);
    }

    @Override
    void start() throws SQLException {
        super.start();
        execute("CREATE TABLE effect (id bigserial, name text); CREATE TABLE poison (effect text)");
    }

    void deploy(Jars jars, String settings) throws IOException {
        TOPICS.values().stream().distinct().forEach(topic -> kafka.createTopic(jars.id + "-" + topic, 1));
        StringBuilder config = new StringBuilder(CONFIG.formatted(kafka.bootstrapServers()));
        TOPICS.forEach((channel, topic) -> {
            if (jars != Jars.RELEASE_6 || !channel.equals("template")) {
                config.append(CHANNEL.formatted(channel, jars.id, topic));
            }
        });
        War war = jars == Jars.TODAY ? currentWar(jars.id) : releasedWar(jars.id, jars.id);
        war.withClass(ReleasedPrograms.class).withResource(GettingStarted.CONFIG, config + settings);
        if (jars != Jars.RELEASE_6) {
            war.withClass(TemplateProgram.class);
        }
        server.deploy(war.path());
    }

    void undeploy(Jars jars) throws IOException {
        server.undeploy(warOf(jars.id));
    }

    /** Sends an account's payments as another application's outbox does. Their numbers are their sequences. */
    void pay(Jars receiver, String topic, String account, int... numbers)
            throws InterruptedException, ExecutionException {
        for (int number : numbers) {
            producer.send(payment(receiver.id + "-" + topic, account, number)).get();
        }
    }

    /** Sends a record without headers. */
    void send(Jars receiver, String topic, String value) throws InterruptedException, ExecutionException {
        producer.send(new ProducerRecord<>(receiver.id + "-" + topic, value)).get();
    }
}
