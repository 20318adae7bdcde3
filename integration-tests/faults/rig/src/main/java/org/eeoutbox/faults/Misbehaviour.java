package org.eeoutbox.faults;

import java.time.Duration;
import java.util.Locale;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/**
 * What one consumer does with one event. The seed, the consumer and the event's key determine it.
 *
 * @param kind what happens
 * @param failures how many calls fail, for the kinds that end by themselves
 * @param length how long a slow call takes, or the least that an incident lasts
 */
@NullMarked
record Misbehaviour(Kind kind, int failures, Duration length) {

    /** Only these accounts' ordered events hang, so that hung calls never use up a channel's eight spare threads. */
    private static final String MAY_HANG = ".*-a[0-2]";

    enum Kind {
        NONE(0),
        SLOW(8),
        THROW(15),
        NACK(15),
        /** Marks the transaction for rollback, and acks. */
        MARK(5),
        LEAVE_OPEN(15),
        /** Every call blocks until the incident is resolved. */
        HANG(25),
        /** Every call throws until the incident is resolved. */
        BROKEN(4),
        /** Every call throws until the payload is repaired. */
        POISON(4),
        /** Calls its failure permanent, although a later call succeeds. */
        PERMANENT(4),
        /** Asks to be called again, more often than an event has attempts. That must not quarantine it. */
        RETRY_AFTER(4);

        private final int perThousand;

        Kind(int perThousand) {
            this.perThousand = perThousand;
        }

        /** The name in the output and in the downstream service's responses. */
        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static Misbehaviour of(long seed, Downstream.Call call) {
        SplittableRandom random = new SplittableRandom((seed << 32) + (call.consumer() + call.key()).hashCode());
        Kind drawn = draw(random);
        Kind kind = isPossible(drawn, call) ? drawn : Kind.NONE;
        long millis = kind == Kind.SLOW ? random.nextLong(200, 3_000) : random.nextLong(2_000, 8_000);
        int failures = random.nextInt(1, 3) + (kind == Kind.RETRY_AFTER ? Consumers.ATTEMPTS + 1 : 0);
        return new Misbehaviour(kind, failures, Duration.ofMillis(millis));
    }

    private static Kind draw(SplittableRandom random) {
        int left = random.nextInt(1_000);
        for (Kind kind : Kind.values()) {
            left -= kind.perThousand;
            if (left < 0) {
                return kind;
            }
        }
        return Kind.NONE;
    }

    private static boolean isPossible(Kind kind, Downstream.Call call) {
        if (!Consumers.OF_LEDGER.contains(call.consumer()) || Probes.isProbe(call.account())) {
            return false;
        }
        return switch (kind) {
            case NACK, MARK -> call.consumer().equals(Consumers.BILLING);
            case LEAVE_OPEN -> call.consumer().equals(Consumers.SHIPPING);
            case HANG -> call.ordered() && call.account().matches(MAY_HANG);
            default -> true;
        };
    }
}
