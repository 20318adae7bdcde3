package org.eeoutbox.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortsTest {
    @Test
    void aChosenPortIsReservedBeforeAServerListensOnIt(@TempDir Path otherTemp) throws Exception {
        int port = Ports.choose(0);
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Djava.io.tmpdir=" + otherTemp,
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherJvm.class.getName(),
                        Integer.toString(port))
                .start();

        assertThat(other.getInputStream()).hasContent("false");
        assertThat(Ports.reserve(port)).isFalse();
    }

    static final class OtherJvm {
        private OtherJvm() {}

        public static void main(String[] arguments) {
            System.out.print(Ports.reserve(Integer.parseInt(arguments[0])));
        }
    }
}
