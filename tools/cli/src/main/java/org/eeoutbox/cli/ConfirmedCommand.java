package org.eeoutbox.cli;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.eeoutbox.internal.log.ShellWord;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The command that carries out a dry run, for pasting into a shell. It has the dry run's arguments, absolute times and no password. */
@NullMarked
final class ConfirmedCommand {

    private static final Set<String> REPLACED = Set.of("--dry-run", "--yes");

    private final List<String> words = new ArrayList<>();
    private final Map<String, Instant> times = new TreeMap<>();

    /** The delimiter {@code --} and what follows it, which is never an option. */
    private final List<String> operands = new ArrayList<>();

    private boolean hidesUrl;

    ConfirmedCommand(CommandSpec command) {
        words.add(command.root().name());
        Iterator<String> arguments =
                command.root().commandLine().getParseResult().expandedArgs().iterator();
        while (arguments.hasNext()) {
            String argument = arguments.next();
            OptionSpec option = command.optionsMap().get(argument.split("=", 2)[0]);
            if (argument.equals("--") || !operands.isEmpty()) {
                operands.add(argument);
            } else if (option == null) {
                words.add(argument);
            } else if (option.arity().min() > 0 && !argument.contains("=")) {
                add(option, List.of(argument, arguments.next()));
            } else {
                add(option, List.of(argument));
            }
        }
    }

    private void add(OptionSpec option, List<String> typed) {
        String name = option.longestName();
        if (option.type() == TimeArgument.class) {
            times.put(name, option.<TimeArgument>getValue().instant());
        } else if (name.equals("--url") && typed.stream().anyMatch(Secrets::mayBeIn)) {
            // Without the option, the command would change the database of OUTBOX_URL.
            words.addAll(List.of(name, "URL"));
            hidesUrl = true;
        } else if (option.interactive()) {
            words.add(name);
        } else if (!REPLACED.contains(name)) {
            words.addAll(typed);
        }
    }

    void setUntil(Instant until) {
        times.put("--until", until);
    }

    /** A sentence that begins with the purpose, and the command on a line of its own. */
    String advice(String purpose) {
        List<String> all = new ArrayList<>(words);
        times.forEach((name, time) -> all.addAll(List.of(name, time.toString())));
        all.add("--yes");
        all.addAll(operands);
        return purpose + (hidesUrl ? ", replace URL with yours and run:" : ", run:") + System.lineSeparator() + "  "
                + all.stream().map(ConfirmedCommand::quote).collect(Collectors.joining(" "));
    }

    private static String quote(String argument) {
        // picocli reads @NAME as a file of arguments.
        return ShellWord.printable(ShellWord.of(argument.startsWith("@") ? "@" + argument : argument));
    }
}
