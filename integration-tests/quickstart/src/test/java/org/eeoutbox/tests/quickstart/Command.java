package org.eeoutbox.tests.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A running program; closing it ends its children too. */
record Command(Process process, Path log) implements AutoCloseable {
    static Command start(Path directory, List<String> words) throws IOException {
        Path log = Files.createTempFile(directory, "command", ".log");
        ProcessBuilder builder = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        return new Command(builder.start(), log);
    }

    static void run(Path directory, List<String> words) throws IOException, InterruptedException {
        try (Command command = start(directory, words)) {
            assertThat(command.process.waitFor(30, TimeUnit.MINUTES))
                    .as("%s ends", words)
                    .isTrue();
            assertThat(command.process.exitValue())
                    .as("exit code of %s; see %s", words, command.log)
                    .isZero();
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> children = process.descendants().toList();
        process.destroyForcibly().onExit().join();
        children.forEach(ProcessHandle::destroyForcibly);
    }
}
