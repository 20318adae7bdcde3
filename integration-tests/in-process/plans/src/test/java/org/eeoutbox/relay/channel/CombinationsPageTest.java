package org.eeoutbox.relay.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Holds the table of combinations in docs/brokers.md against the channel plan. */
class CombinationsPageTest {

    private static final Map<String, String> PACKAGINGS =
            Map.of("WAR", "bare", "WAR with Reactive Messaging", "war", "EAR", "ear");

    @Test
    void eachCellSaysWhatThePlanDecides() throws IOException {
        List<List<String>> table = Files.readAllLines(Path.of("../../../docs/brokers.md")).stream()
                .dropWhile(line -> !line.startsWith("| events come from "))
                .takeWhile(line -> line.startsWith("|"))
                .filter(line -> !line.startsWith("|-"))
                .map(line -> List.of(line.substring(2, line.length() - 2).split(" \\| ", -1)))
                .toList();
        List<String> columns = table.get(0);
        List<List<String>> rows = table.subList(1, table.size());

        List<List<String>> planned = new ArrayList<>();
        for (List<String> row : rows) {
            List<String> cells = new ArrayList<>(List.of(row.get(0)));
            columns.stream().skip(1).forEach(column -> cells.add(works(row.get(0), column) ? "yes" : "no"));
            planned.add(cells);
        }

        assertThat(rows).isNotEmpty().containsExactlyElementsOf(planned);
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
