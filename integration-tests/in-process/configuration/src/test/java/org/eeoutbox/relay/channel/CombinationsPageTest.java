package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** docs/topics/brokers.md says that everything combines, and lists the exceptions. This compares them with the channel plan. */
class CombinationsPageTest {

    private static final Map<String, String> PACKAGINGS =
            Map.of("WAR", "bare", "WAR with Reactive Messaging", "war", "EAR", "ear");

    private static final List<String> SERVERS_CONNECTORS =
            List.of("`smallrye-kafka`", "`liberty-kafka`", "`smallrye-amqp`");
    private static final String DESERIALIZING = "`smallrye-kafka` with your own `value.deserializer`";
    private static final String PARKING = "`on-failure=park`";

    @Test
    void onlyTheListedExceptionsFailTheDeployment() throws IOException {
        List<String> sources = new ArrayList<>(List.of(
                "a local channel",
                "the application's own channel on `outbox-kafka`",
                "the application's own channel on `outbox-rabbitmq`",
                "`outbox-kafka`",
                "`outbox-jms`",
                "`outbox-rabbitmq`",
                DESERIALIZING));
        sources.addAll(SERVERS_CONNECTORS);
        List<String> setups = new ArrayList<>(PACKAGINGS.keySet());
        setups.addAll(List.of(PARKING, "`batch-size=50`", "`concurrency=8`", "`timeout=1min`"));

        for (String source : sources) {
            for (String setup : setups) {
                boolean lacksMessaging =
                        setup.equals("WAR") && SERVERS_CONNECTORS.stream().anyMatch(source::startsWith);
                boolean cannotPark = setup.equals(PARKING) && source.equals(DESERIALIZING);
                assertThat(works(source, setup)).as("%s, %s", source, setup).isEqualTo(!lacksMessaging && !cannotPark);
            }
        }
        assertThat(Files.readString(Path.of("../../../docs/topics/brokers.md")))
                .contains(
                        "| " + String.join(", ", SERVERS_CONNECTORS)
                                + " | a server and application without [Reactive Messaging]",
                        "| parking | " + DESERIALIZING + " |");
    }

    private static boolean works(String row, String column) {
        Map<String, String> settings = ChannelPlanTest.settings(source(row), row.contains("`") ? code(row) : null);
        if (!PACKAGINGS.containsKey(column)) {
            String[] setting = code(column).split("=", -1);
            settings.put("outbox.consumer.orders." + setting[0], setting[1]);
        }
        DeploymentPlan plan = new ChannelPlanner(
                        ChannelPlanTest.facts("inboxText", PACKAGINGS.getOrDefault(column, "war"), settings))
                .plan();
        return plan.problems().isEmpty() && plan.channel("orders").consumers().isPresent();
    }

    private static String source(String row) {
        if (row.contains("value.deserializer")) {
            return "decoded";
        }
        return row.startsWith("`") ? "incoming" : "outbox";
    }

    private static String code(String cell) {
        return cell.split("`", -1)[1];
    }
}
