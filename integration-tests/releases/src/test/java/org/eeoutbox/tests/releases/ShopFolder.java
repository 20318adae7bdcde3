package org.eeoutbox.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.eeoutbox.lab.Command;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.Ports;
import org.eeoutbox.tests.quickstart.GettingStarted;

/** The folder and the terminals of a reader of the guide. Files and commands get free ports in place of the printed ones. */
final class ShopFolder {
    static final String CONFIG = "src/main/resources/" + GettingStarted.CONFIG;

    private final Path folder;
    private final String shellSetup;
    private final Map<Integer, Integer> ports = new HashMap<>();

    /** The property {@code outbox.tests.port.8080}, for example, chooses the port that replaces 8080. */
    ShopFolder(Path folder, Maven maven) throws IOException {
        this.folder = Files.createDirectories(folder);
        this.shellSetup = """
                shopt -s expand_aliases
                mvn() { command '%s' '-Dmaven.repo.local=%s' "$@"; }
                curl() { command curl --fail --silent --show-error "$@"; }
                source ./terminal.sh
                """.formatted(System.getProperty("outbox.tests.maven", "mvn"), maven.repository());
        for (int printed : List.of(8080, 9092, 9093, 5432)) {
            ports.put(printed, Ports.choose(Integer.getInteger("outbox.tests.port." + printed, 0)));
        }
        write("terminal.sh", "");
    }

    int port(int printed) {
        return ports.getOrDefault(printed, printed);
    }

    void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), withPorts(text));
    }

    void edit(String file, String text, String replacement) throws IOException {
        String content = Files.readString(folder.resolve(file));
        assertThat(content).contains(text);
        write(file, content.replace(text, replacement));
    }

    void addDependencies(String xml) throws IOException {
        edit("pom.xml", "</dependencies>", xml + "</dependencies>");
    }

    void configure(String lines) throws IOException {
        write(CONFIG, Files.readString(folder.resolve(CONFIG)) + lines);
    }

    /** Runs commands that must succeed. Aliases and the guide's variables remain for later commands. */
    String run(String commands) throws IOException {
        String save =
                "\n{ alias; declare -p ORDER EVENT OUTBOX_URL OUTBOX_PASSWORD || true; } >terminal.sh 2>/dev/null";
        return Command.run(folder, bash(commands + save));
    }

    /** Runs the commands, and leaves the last one running, with the further arguments. */
    Command start(String commands, String arguments) throws IOException {
        int lastLine = commands.stripTrailing().lastIndexOf('\n') + 1;
        run(commands.substring(0, lastLine));
        return Command.start(folder, bash("exec " + commands.substring(lastLine).strip() + " " + arguments));
    }

    private List<String> bash(String commands) {
        return List.of("bash", "-e", "-c", shellSetup + withPorts(commands));
    }

    private String withPorts(String text) {
        return Pattern.compile("(?<=:)\\d{4}\\b")
                .matcher(text)
                .replaceAll(found -> String.valueOf(port(Integer.parseInt(found.group()))));
    }
}
