package org.eeoutbox.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the everyday commands first in the help, in the order in which an incident needs them. */
@NullMarked
final class CommandList {

    private static final List<String> EVERYDAY =
            List.of("status", "find", "show", "retry", "repair", "discard", "inspect", "pause", "resume");

    private CommandList() {}

    static void install(CommandLine root) {
        root.getCommandSpec().usageMessage().commandListHeading("%nEveryday commands:%n");
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandList::render);
    }

    private static String render(Help help) {
        Map<String, Help> others = new LinkedHashMap<>(help.subcommands());
        Map<String, Help> everyday = new LinkedHashMap<>();
        EVERYDAY.forEach(name -> everyday.put(name, Objects.requireNonNull(others.remove(name))));
        return help.commandList(everyday) + help.createHeading("%nMore commands:%n") + help.commandList(others);
    }
}
