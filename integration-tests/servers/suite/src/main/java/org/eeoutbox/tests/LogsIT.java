package org.eeoutbox.tests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Comes after all other tests of a server's module, and looks at what the server has logged meanwhile. */
@Order(Integer.MAX_VALUE)
class LogsIT {

    /** Stands in the content of many events of the suite, and in what an event's own serialisation throws. */
    private static final String MARKER = "s3cret-marker";

    @Test
    void noPayloadIsLogged() throws IOException {
        List<Path> logs = logs();
        assertThat(lines(logs, "OUTBOX-101"))
                .as("%s after the other tests, some of whose events are refused", logs)
                .isNotEmpty();
        assertThat(lines(logs, MARKER)).isEmpty();
    }

    /** A server goes on in another file when one is long or the day is over. */
    private static List<Path> logs() throws IOException {
        Path newest = Server.current().log();
        String name = newest.getFileName().toString();
        try (Stream<Path> files = Files.list(newest.getParent())) {
            String start = name.substring(0, name.indexOf('.'));
            // Beside them a running server has locks, which come and go.
            return files.filter(file -> file.getFileName().toString().startsWith(start)
                            && !file.toString().endsWith(".lck"))
                    .toList();
        }
    }

    private static List<String> lines(List<Path> logs, String text) throws IOException {
        List<String> found = new ArrayList<>();
        for (Path log : logs) {
            try (Stream<String> lines = Files.lines(log, StandardCharsets.ISO_8859_1)) {
                lines.filter(line -> line.contains(text)).forEach(found::add);
            }
        }
        return found;
    }
}
