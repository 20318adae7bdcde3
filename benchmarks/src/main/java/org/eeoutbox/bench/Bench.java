package org.eeoutbox.bench;

import java.nio.file.Path;
import org.eeoutbox.bench.cli.Checkout;
import org.eeoutbox.bench.cli.Subcommand;
import org.eeoutbox.bench.contenders.Distance;
import org.eeoutbox.bench.page.Page;
import org.eeoutbox.bench.page.RecordCommand;
import org.eeoutbox.bench.suite.backlog.BacklogBenchmark;
import org.eeoutbox.bench.suite.capture.CaptureCommand;
import org.eeoutbox.bench.suite.compare.Compare;
import org.eeoutbox.bench.suite.consumers.Consumers;
import org.eeoutbox.bench.suite.isolation.IsolationBenchmark;
import org.eeoutbox.bench.suite.scale.ScaleCommand;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/** The benchmark program. Its working directory is the root of a checkout that {@link Launcher} has built. */
@NullMarked
final class Bench {

    private Bench() {}

    public static void main(String[] arguments) {
        System.exit(commandLine(Subcommand::call).execute(arguments));
    }

    /** What to do with a valid command. Returns the exit code. */
    interface Action {
        int apply(Subcommand command) throws Exception;
    }

    static CommandLine commandLine(Action action) {
        return new CommandLine(new Compare())
                .addSubcommand(new CaptureCommand())
                .addSubcommand(new BacklogBenchmark())
                .addSubcommand(new ScaleCommand())
                .addSubcommand(new Consumers())
                .addSubcommand(new IsolationBenchmark())
                .addSubcommand(new RecordCommand(() -> commandLine(Subcommand::call)))
                .addSubcommand(new Page())
                .registerConverter(int.class, Bench::positive)
                .registerConverter(Integer.class, Bench::positive)
                .registerConverter(Distance.class, Distance::parse)
                .registerConverter(Path.class, Path.of(System.getProperty(Checkout.CALLER, ""))::resolve)
                .setOverwrittenOptionsAllowed(true)
                .setExpandAtFiles(false)
                .setAllowSubcommandsAsOptionParameters(true)
                .setUsageHelpWidth(110)
                .setParameterExceptionHandler((problem, arguments) -> refuse(problem))
                .setExecutionStrategy(parsed -> execute(parsed, action));
    }

    private static int execute(ParseResult parsed, Action action) {
        if (CommandLine.printHelpIfRequested(parsed)) {
            return 0;
        }
        ParseResult selected = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
        CommandLine line = selected.commandSpec().commandLine();
        if (parsed.hasSubcommand() && !parsed.matchedOptions().isEmpty()) {
            throw new ParameterException(line, "Put the options after '" + line.getCommandName() + "'");
        }
        for (OptionSpec option : selected.matchedOptions()) {
            if (option.isMultiValue() && option.stringValues().isEmpty()) {
                throw new ParameterException(line, option.longestName() + " needs a value");
            }
        }
        Subcommand command = line.getCommand();
        try {
            command.validate();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, e.getMessage(), e);
        }
        try {
            return action.apply(command);
        } catch (Exception e) {
            throw new CommandLine.ExecutionException(line, e.toString(), e);
        }
    }

    private static int refuse(ParameterException problem) {
        CommandLine line = problem.getCommandLine();
        line.getErr()
                .printf(
                        "bench: %s%nTry '%s --help'.%n",
                        problem.getMessage(), line.getCommandSpec().qualifiedName());
        return CommandLine.ExitCode.USAGE;
    }

    private static int positive(String text) {
        if (!text.matches("[1-9][0-9]{0,5}")) {
            throw new TypeConversionException("expected a number from 1 to 999999, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }
}
