package org.eeoutbox.cli;

import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Accepts an option twice with the same value. A printed command has the options that a wrapper script then adds again. */
@NullMarked
final class RepeatedOptions {

    private RepeatedOptions() {}

    static void allowEqual(CommandLine line) {
        line.setOverwrittenOptionsAllowed(true);
        line.setExecutionStrategy(parsed -> {
            parsed.asCommandLineList().forEach(RepeatedOptions::requireEqual);
            return new CommandLine.RunLast().execute(parsed);
        });
    }

    private static void requireEqual(CommandLine command) {
        ParseResult parsed = command.getParseResult();
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            if (!option.isMultiValue()
                    && Set.copyOf(option.originalStringValues()).size() > 1) {
                throw new ParameterException(
                        command, "option '" + option.longestName() + "' has different values; give it only once");
            }
        }
    }
}
