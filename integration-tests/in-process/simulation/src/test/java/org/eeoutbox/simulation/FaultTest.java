package org.eeoutbox.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultTest {

    @TempDir
    Path folder;

    private Fault plant(String source, String fault) throws IOException {
        Files.writeString(folder.resolve("A.java"), source);
        return Fault.read(Files.writeString(folder.resolve("a.fault"), fault), folder);
    }

    @Test
    void itChangesACopyOfTheSource() throws IOException {
        assertThat(plant("if (a < b)", "# Off by one.\nfile: A.java\nfind: a < b\nreplace: a <= b")
                        .faulty())
                .isEqualTo("if (a <= b)");
        assertThat(folder.resolve("A.java")).hasContent("if (a < b)");
    }

    @Test
    void everyKnownFaultStillMatchesTheProduct() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("faults"))) {
            assertThat(files.toList())
                    .isNotEmpty()
                    .allSatisfy(
                            file -> assertThatNoException().isThrownBy(() -> Fault.read(file, Path.of("../../.."))));
        }
    }

    @Test
    void itMustMatchExactlyOnce() {
        String fault = "file: A.java\nfind: break;\nreplace: continue;";

        assertThatIllegalArgumentException()
                .isThrownBy(() -> plant("return;", fault))
                .withMessageContaining("a.fault: A.java does not contain 'break;'");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plant("break; break;", fault))
                .withMessageContaining("more than once");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> plant("break;", fault.replace("A.java", "B.java")))
                .withMessageContaining("B.java does not exist");
    }
}
