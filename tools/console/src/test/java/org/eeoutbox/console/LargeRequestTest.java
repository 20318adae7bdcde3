package org.eeoutbox.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.eeoutbox.console.Client.Reply;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests of nearly 8 MiB that consist of very many small values. */
@NullMarked
@Tag("smoke")
class LargeRequestTest {

    private static final String REPLY = "reply: ";

    @Test
    void aMillionValuesDoNotExhaustAHeapOf256Megabytes() throws Exception {
        Process node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Node.class.getName())
                .redirectErrorStream(true)
                .start();
        String output = new String(node.getInputStream().readAllBytes(), UTF_8);

        assertThat(node.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.startsWith(REPLY)))
                .satisfiesExactly(
                        reply -> assertThat(reply).contains("400", "must be a JSON object"),
                        reply -> assertThat(reply).contains("400", "Unknown parameter 'events'"),
                        reply -> assertThat(reply).contains("400", "'ids' must be a list of events' UUIDs"),
                        reply -> assertThat(reply).contains("400", "more than 100000 members"),
                        reply -> assertThat(reply).contains("400", "'headers' has more than 100000 members"),
                        reply -> assertThat(reply).contains("200", "stored: true"));
    }

    /** Sends the requests to a console in its own JVM, and prints the replies. */
    static final class Node extends EmbeddedConsole {

        public static void main(String[] arguments) {
            try {
                TABLES.reset();
                send();
            } catch (RuntimeException e) {
                e.printStackTrace();
                System.exit(1);
            }
            System.exit(0);
        }

        private static void send() {
            String objects = "[" + "{\"a\":1},".repeat(999_999) + "{\"a\":1}]";
            String members =
                    IntStream.range(0, 700_000).mapToObj(i -> "\"" + i + "\":1").collect(joining(",", "{", "}"));
            String repair = "{\"reason\":\"r\",\"id\":\"" + Tables.POISON + "\",";
            for (List<String> request : List.of(
                    List.of("pause", objects),
                    List.of("pause", "{\"events\":" + objects + "}"),
                    List.of("discard-selected", "{\"reason\":\"r\",\"ids\":" + objects + "}"),
                    List.of("pause", members),
                    List.of("repair", repair + "\"headers\":" + members + "}"))) {
                Reply reply = OPERATOR.api(request.get(0), request.get(1));
                System.out.println(REPLY + reply.status() + " " + reply.body());
            }
            Reply reply = OPERATOR.api("repair", repair + "\"payload\":" + objects + "}");
            String stored = new String(TABLES.poison().payload().orElseThrow(), UTF_8);
            System.out.println(REPLY + reply.status() + " stored: " + stored.equals(objects));
        }
    }
}
