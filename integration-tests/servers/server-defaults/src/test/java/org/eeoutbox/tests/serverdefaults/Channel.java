package org.eeoutbox.tests.serverdefaults;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The shop's channels, with their traffic. Each has one consumer of the same name. */
enum Channel {
    // The slow ones come first, so that the others run beside them.
    AFTER_SUCCESS(40, Delivery.FALLS_BACK),
    SLOW_CALL(6, Delivery.BATCHES),

    PURCHASES(20, Delivery.BATCHES),
    COLLECTIONS(7, Delivery.BATCHES),
    LAZY(6, Delivery.BATCHES),
    REMOVALS(5, Delivery.BATCHES),
    INHERITANCE(6, Delivery.BATCHES),
    VERSIONS(10, Delivery.BATCHES),
    LOCKS(10, Delivery.BATCHES),
    FLUSHES(10, Delivery.BATCHES),
    LISTENERS(5, Delivery.BATCHES),
    JDBC(6, Delivery.BATCHES),
    BULK(6, Delivery.BATCHES),
    NO_RESULT(8, Delivery.BATCHES),
    REQUEST_SCOPED(5, Delivery.BATCHES),
    IN_PROGRESS(10, Delivery.BATCHES),
    STATELESS(10, Delivery.BATCHES),
    CALLS_STATELESS(6, Delivery.BATCHES),
    READ_SINGLETON(10, Delivery.BATCHES),
    JSON_NODE(6, Delivery.BATCHES),
    FORWARDS(6, Delivery.BATCHES),

    INCREMENTS(10, Delivery.FALLS_BACK_ON_HIBERNATE),
    OPTIMISTIC(10, Delivery.FALLS_BACK_ON_HIBERNATE),
    TRANSACTION_SCOPED(5, Delivery.FALLS_BACK),
    BEFORE_COMPLETION(10, Delivery.FALLS_BACK),
    AFTER_COMPLETION(5, Delivery.FALLS_BACK),
    AFTER_FAILURE(5, Delivery.FALLS_BACK),
    SINGLETON(100, Delivery.FALLS_BACK),

    ORDERS(100, Delivery.EITHER),
    FORWARDED(6, Delivery.EITHER),
    CALLS_SINGLETON(100, Delivery.EITHER),
    REPROCESSED(3, Delivery.EITHER),
    PROPAGATED(1, Delivery.EITHER),
    DUPLICATES(10, Delivery.EITHER),
    CONFLICTS(1, Delivery.EITHER);

    /** What becomes of a backlog with {@code batch-size=50}. */
    enum Delivery {
        BATCHES,
        FALLS_BACK,
        FALLS_BACK_ON_HIBERNATE,
        /** The channel has no backlog, or its batches may fail. */
        EITHER
    }

    final int events;
    private final Delivery delivery;

    Channel(int events, Delivery delivery) {
        this.events = events;
        this.delivery = delivery;
    }

    /** Those that get a backlog, and on which nothing fails. */
    static List<Channel> backlogs() {
        return Stream.of(values())
                .filter(channel -> channel.delivery != Delivery.EITHER)
                .toList();
    }

    boolean fallsBack(boolean hibernate) {
        return delivery == Delivery.FALLS_BACK || (hibernate && delivery == Delivery.FALLS_BACK_ON_HIBERNATE);
    }

    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** With one aggregate, the order of the calls is fixed, and so is what each of them sees. */
    int aggregates() {
        return this == SINGLETON || this == CALLS_SINGLETON ? 20 : 1;
    }

    String settings(boolean batches) {
        String prefix = "outbox.consumer." + id() + ".";
        StringBuilder settings = new StringBuilder();
        if (batches && this != CONFLICTS) {
            settings.append(prefix).append("batch-size=50\n");
        }
        if (this == DUPLICATES || this == CONFLICTS) {
            settings.append(prefix).append("attempts.max=1\n");
        }
        // Their calls have to compete for the singleton's lock.
        if (this == SINGLETON || this == CALLS_SINGLETON) {
            settings.append(prefix).append("concurrency=4\n");
        }
        // A busy machine must not break up batches or cause warnings. These three are about the default.
        if (this != AFTER_SUCCESS && this != SINGLETON && this != CALLS_SINGLETON) {
            settings.append(prefix).append("slow-after=1min\n");
        }
        return settings.toString();
    }
}
