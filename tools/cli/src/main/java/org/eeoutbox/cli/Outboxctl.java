package org.eeoutbox.cli;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import org.eeoutbox.OutboxConfigurationException;
import org.eeoutbox.OutboxException;
import org.eeoutbox.OutboxStoreException;
import org.eeoutbox.jpa.jdbc.SqlErrors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** The operations on the outbox from a shell, by JDBC alone. */
@Command(
        name = "outboxctl",
        description = "Inspect and repair the events of an outbox, and manage its tables.",
        synopsisSubcommandLabel = "COMMAND",
        versionProvider = Version.class,
        subcommands = {
            StatusCommand.class,
            NodesCommand.class,
            DoctorCommand.class,
            InspectCommand.class,
            FindCommand.class,
            ScheduledCommand.class,
            ShowCommand.class,
            RepairCommand.class,
            RepublishCommand.class,
            DiscardCommand.class,
            RetryCommand.class,
            ReleaseCommand.class,
            SkipCommand.class,
            EraseCommand.class,
            EraseTenantCommand.class,
            ReplayCommand.class,
            ReprocessCommand.class,
            CatchUpCommand.class,
            PauseCommand.class,
            ResumeCommand.class,
            ForgetCommand.class,
            RestartSequencesCommand.class,
            SchemaCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0: success",
            "1: refused, or not completely done; the output says why",
            "2: invalid arguments or input file",
            "3: the database cannot be reached or used",
            "70: internal error"
        },
        footer = {
            "",
            "Connect with --url, --user and --password (prompts) or --password-file,",
            "or set OUTBOX_URL, OUTBOX_USER and OUTBOX_PASSWORD.",
            "Run 'outboxctl COMMAND -h' for a command's options."
        })
public final class Outboxctl {

    static final int NOT_DONE = 1;
    static final int DATABASE = 3;
    private static final int FAULT = 70;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this help.")
    private boolean help;

    @Option(names = "--version", versionHelp = true, description = "Show the version of outboxctl.")
    private boolean version;

    private final Map<String, String> environment;

    private Outboxctl(Map<String, String> environment) {
        this.environment = environment;
    }

    /**
     * Runs one command.
     *
     * @param args see {@code bin/outboxctl --help}
     */
    public static void main(String[] args) {
        PrintWriter out = writer(FileDescriptor.out);
        PrintWriter err = writer(FileDescriptor.err);
        if (String.join("", args).contains("\uFFFD") && !"UTF-8".equals(System.getProperty("native.encoding"))) {
            err.println("outboxctl: this locale cannot represent an argument's characters; set LC_ALL=C.UTF-8");
            System.exit(CommandLine.ExitCode.USAGE);
        }
        Drivers.disableLogging();
        // pgJDBC sends the JVM's zone, and PostgreSQL refuses one that it does not know. No command uses local time.
        TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
        int exitCode;
        try {
            exitCode = commandLine(System.getenv()).setOut(out).setErr(err).execute(args);
        } catch (OutOfMemoryError e) {
            // Such as an argument file (@FILE), a password prompt that reads a large pipe, or a large stored payload.
            err.println("outboxctl: the input or the result is too large: " + heapAdvice());
            exitCode = FAULT;
        }
        out.flush();
        err.flush();
        System.exit(exitCode);
    }

    static String heapAdvice() {
        return "Java's heap is limited to " + (Runtime.getRuntime().maxMemory() >> 20)
                + " MiB; raise that with -Xmx, for example JDK_JAVA_OPTIONS=-Xmx2g";
    }

    static CommandLine commandLine(Map<String, String> environment) {
        CommandLine line = new CommandLine(new Outboxctl(environment));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setSubcommandsCaseInsensitive(true);
        line.setOptionsCaseInsensitive(true);
        line.setUsageHelpAutoWidth(true);
        RepeatedOptions.allowEqual(line);
        CommandList.install(line);
        Instant now = Instant.now();
        line.registerConverter(TimeArgument.class, text -> TimeArgument.parse(text, now));
        line.registerConverter(UUID.class, Outboxctl::id);
        line.setParameterExceptionHandler(
                (e, args) -> refuse(e.getCommandLine(), Secrets.hideArguments(e.getMessage(), List.of(args))));
        line.setExecutionExceptionHandler((e, command, parsed) -> fail(e, command));
        return line;
    }

    static UUID id(String text) {
        return uuid(text)
                .orElseThrow(() -> new TypeConversionException("'" + text + "' is not an event ID; 'outboxctl find'"
                        + " lists them, and 'outboxctl inspect' also takes an aggregate's ID. Another producer's ID"
                        + " needs --consumer, or 'outboxctl show --original-id'"));
    }

    static Optional<UUID> uuid(String text) {
        try {
            return Optional.of(UUID.fromString(withHyphens(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** MySQL's clients show an ID as 32 hex digits. */
    static String withHyphens(String id) {
        return id.strip().replaceFirst("^(?:0[xX])?(\\w{8})(\\w{4})(\\w{4})(\\w{4})(\\w{12})$", "$1-$2-$3-$4-$5");
    }

    /** JSON is UTF-8, whatever the shell speaks. */
    private static PrintWriter writer(FileDescriptor descriptor) {
        return new PrintWriter(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }

    Map<String, String> environment() {
        return environment;
    }

    private static int refuse(CommandLine command, String message) {
        command.getErr()
                .println("outboxctl: " + Texts.lines(message) + "\nTry '"
                        + command.getCommandSpec().qualifiedName() + " --help'.");
        return CommandLine.ExitCode.USAGE;
    }

    private static int fail(Exception e, CommandLine command) {
        if (e instanceof SQLException failure) {
            command.getErr().println("outboxctl: database error" + Texts.lines(SqlErrors.describe(failure)));
            return DATABASE;
        }
        if (e instanceof OutboxStoreException || e instanceof OutboxConfigurationException) {
            String hint = e instanceof OutboxConfigurationException
                    ? "No usable outbox found; check --url, --schema and --prefix. "
                    : "";
            command.getErr().println("outboxctl: " + hint + Texts.lines(e.getMessage()));
            return DATABASE;
        }
        if (e instanceof OutboxException || e instanceof TypeConversionException) {
            List<String> arguments = command.getParseResult().originalArgs();
            return refuse(command, Secrets.hideArguments(e.getMessage(), arguments));
        }
        command.getErr().println("outboxctl: internal error: " + Texts.lines(e.toString()));
        e.printStackTrace(command.getErr());
        return FAULT;
    }
}
