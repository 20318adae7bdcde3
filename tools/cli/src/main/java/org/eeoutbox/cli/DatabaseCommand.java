package org.eeoutbox.cli;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.operations.Finder;
import org.eeoutbox.jpa.operations.OperationsDatabase;
import org.eeoutbox.jpa.store.Schema;
import org.eeoutbox.operations.OutboxInspection;
import org.eeoutbox.operations.OutboxOperations;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that works on the events of an outbox. */
abstract class DatabaseCommand extends BaseCommand {

    @Mixin
    private DatabaseOptions database;

    @Option(names = "--as", paramLabel = "NAME", description = "Your name in the audit. Default: the OS user.")
    private String actor;

    private OperationsDatabase outbox;

    /** The database, while the command runs. */
    final OperationsDatabase database() {
        return outbox;
    }

    final OutboxInspection inspection() {
        return outbox.inspectAs(actor());
    }

    final Finder finder(OutboxOperations operations) {
        return new Finder(operations, inspection());
    }

    /** Refuses what can be refused without the database. */
    void check() {}

    /** Whether the user has said so, where that is needed. */
    boolean isConfirmed() {
        return true;
    }

    /** Why the command needs a confirmation. */
    String consequence() {
        return "This cannot be undone";
    }

    /** The command's filters; empty ones if it takes none. */
    CriteriaOptions criteria() {
        return new CriteriaOptions();
    }

    /** Whether the arguments prove that the application has tenants, which the tables may no longer show. */
    boolean namesTenant() {
        return false;
    }

    /** Whether to point to the parked events that a channel filter leaves out. Replaying those too would repeat events. */
    boolean suitsParkedEvents() {
        return false;
    }

    /** The channel of the one aggregate that the command changes. */
    Optional<String> aggregateChannel() {
        return Optional.empty();
    }

    abstract int run(OutboxOperations operations, Report report);

    @Override
    public final Integer call() {
        check();
        criteria().timeNotes().forEach(note -> tell("outboxctl: " + note));
        if (!isConfirmed()) {
            tell("outboxctl: nothing changed. " + consequence() + ": preview it with --dry-run, then add --yes.");
            return Outboxctl.NOT_DONE;
        }
        try (ReusingDataSource source =
                new ReusingDataSource(database.dataSource(environment(), false), System::nanoTime)) {
            return runOn(source);
        }
    }

    private int runOn(DataSource source) {
        outbox = new OperationsDatabase(source, new Schema(source, Schema.Mode.VALIDATE, names()));
        OutboxOperations operations =
                OtherSchemas.namedOnFailure(source, names(), () -> outbox.as(actor(), namesTenant()));
        criteria().channel().ifPresent(channel -> {
            List<String> known = outbox.channels();
            warnIfUnknown(channel, known);
            if (suitsParkedEvents() && !criteria().includesParked()) {
                nameParked(channel, known, "--include-parked or ");
            }
        });
        criteria().consumer().ifPresent(this::warnIfUnknown);
        if (criteria().hasIdWithoutTenant() && outbox.hasTenants()) {
            tell("outboxctl: --aggregate-id matches no event of a tenant unless you add --tenant.");
        }
        int exitCode = run(operations, isJson() ? new JsonReport(out()) : new TableReport(out()));
        if (exitCode == Outboxctl.NOT_DONE) {
            aggregateChannel().ifPresent(channel -> nameParked(channel, outbox.channels(), ""));
        }
        return exitCode;
    }

    /** Only a warning: a channel can have events before a relay registers it. */
    private void warnIfUnknown(String channel, List<String> known) {
        boolean parked = suitsParkedEvents() || criteria().includesParked();
        if (!known.contains(channel) && (!parked || parkedFor(channel, known).isEmpty())) {
            tell(Texts.lines("outboxctl: no relay has registered the channel '" + channel + "'. Known channels: "
                    + (known.isEmpty() ? "none" : String.join(", ", known)) + "."));
        }
    }

    /** Only a warning: a consumer that has been removed may still have events. */
    private void warnIfUnknown(String consumer) {
        Set<String> known = new TreeSet<>();
        inspection().consumersByChannel().values().forEach(known::addAll);
        outbox.channels().forEach(name -> ParkingChannel.parse(name).ifPresent(parts -> known.add(parts.consumer())));
        if (!known.isEmpty() && !known.contains(consumer)) {
            tell(Texts.lines("outboxctl: no running node has the consumer '" + consumer + "'. Known consumers: "
                    + String.join(", ", known) + "."));
        }
    }

    private void nameParked(String channel, List<String> known, String alternative) {
        List<String> consumers = parkedFor(channel, known);
        if (!consumers.isEmpty()) {
            tell(Texts.lines(
                    "outboxctl: this does not include the events that are parked for a consumer. For those, add "
                            + alternative + "--consumer " + String.join(" or ", consumers) + "."));
        }
    }

    /** The consumers that park a channel's events. */
    private static List<String> parkedFor(String channel, List<String> known) {
        return known.stream()
                .filter(name -> ParkingChannel.isOf(name, channel))
                .flatMap(name -> ParkingChannel.parse(name).stream())
                .map(ParkingChannel::consumer)
                .toList();
    }

    private String actor() {
        String name = actor == null ? System.getProperty("user.name") : actor;
        if (name == null || name.isBlank()) {
            throw bad("the audit needs your name; set --as");
        }
        return name;
    }
}
