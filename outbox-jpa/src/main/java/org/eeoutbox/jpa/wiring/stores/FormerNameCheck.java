package org.eeoutbox.jpa.wiring.stores;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.eeoutbox.internal.config.Problems;
import org.eeoutbox.internal.consumer.Parking;
import org.eeoutbox.internal.consumer.ParkingChannel;
import org.eeoutbox.internal.relay.FormerName;
import org.eeoutbox.jpa.jdbc.Sql;
import org.eeoutbox.jpa.store.Headers;
import org.eeoutbox.jpa.store.presence.ConsumerDirectory;
import org.eeoutbox.jpa.store.state.UnpublishedEvents;
import org.jspecify.annotations.NullMarked;

/**
 * Refuses a store that has unfinished copies under a consumer's {@link FormerName}. Nothing would deliver them, and later events
 * would overtake them.
 *
 * <p>Another application may have a consumer of that name, so the copies are left to a running relay that has it. That does not
 * hold for copies that name this consumer's method: a relay counts as running for half an hour after it has stopped.
 */
@NullMarked
record FormerNameCheck(List<FormerName> names) {

    private static final int COMPARED = 100;

    /** Throws {@link org.eeoutbox.OutboxConfigurationException} for stranded copies. Passes if the user may not read the tables. */
    boolean run(Sql sql) throws SQLException {
        Problems problems = new Problems();
        for (FormerName name : names) {
            if (sql.unlessDenied(any -> isStranded(sql, name), false)) {
                problems.add(describe(name));
            }
        }
        problems.throwIfAny();
        return true;
    }

    private static boolean isStranded(Sql sql, FormerName name) throws SQLException {
        String channel = Parking.channel(name.channel(), name.former());
        List<String> methods = new ArrayList<>();
        for (String table : UnpublishedEvents.TABLES) {
            methods.addAll(sql.list(
                    row -> Headers.fromDamagedColumn(row.getString(1)).getOrDefault(ParkingChannel.METHOD, ""),
                    "SELECT headers FROM " + table + " WHERE channel = ?"
                            + sql.syntax().limit(COMPARED),
                    channel));
        }
        if (methods.isEmpty()) {
            return false;
        }
        return methods.contains(name.method())
                || new ConsumerDirectory(sql)
                        .runningOnRelays().stream()
                                .noneMatch(each -> each.ownChannel().equals(channel));
    }

    private static String describe(FormerName name) {
        return "The consumer '" + name.present() + "' of the channel '" + name.channel()
                + "' has parked events under its former name, '" + name.former()
                + "', which this release would never deliver. Let release 13 deliver them first. If you upgrade from release 5"
                + " or earlier, you can instead write @Idempotent(\"" + name.former()
                + "\") on the consumer until they are delivered; after a later release, that would repeat effects.";
    }
}
