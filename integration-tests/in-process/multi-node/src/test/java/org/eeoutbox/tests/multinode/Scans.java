package org.eeoutbox.tests.multinode;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.function.BiFunction;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.AggregateId;
import org.eeoutbox.Outboxed;

/** An application with ten local channels, whose consumer leaves a row for each event. */
public final class Scans {

    /** Creates each channel's events from an id and a text. */
    static final List<BiFunction<String, String, Object>> EVENTS = List.of(
            Scan0::new,
            Scan1::new,
            Scan2::new,
            Scan3::new,
            Scan4::new,
            Scan5::new,
            Scan6::new,
            Scan7::new,
            Scan8::new,
            Scan9::new);

    static final List<Class<?>> BEANS = List.of(
            Shop.Orders.class,
            Archive.class,
            Scan0.class,
            Scan1.class,
            Scan2.class,
            Scan3.class,
            Scan4.class,
            Scan5.class,
            Scan6.class,
            Scan7.class,
            Scan8.class,
            Scan9.class);

    private Scans() {}

    @Outboxed(aggregate = "scan", type = "scanned.0", channel = "scans0")
    public record Scan0(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.1", channel = "scans1")
    public record Scan1(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.2", channel = "scans2")
    public record Scan2(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.3", channel = "scans3")
    public record Scan3(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.4", channel = "scans4")
    public record Scan4(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.5", channel = "scans5")
    public record Scan5(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.6", channel = "scans6")
    public record Scan6(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.7", channel = "scans7")
    public record Scan7(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.8", channel = "scans8")
    public record Scan8(@AggregateId String id, String text) {}

    @Outboxed(aggregate = "scan", type = "scanned.9", channel = "scans9")
    public record Scan9(@AggregateId String id, String text) {}

    @ApplicationScoped
    static class Archive {
        @Incoming("scans0")
        void on(Scan0 scan) {
            Shop.effect(0 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans1")
        void on(Scan1 scan) {
            Shop.effect(1 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans2")
        void on(Scan2 scan) {
            Shop.effect(2 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans3")
        void on(Scan3 scan) {
            Shop.effect(3 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans4")
        void on(Scan4 scan) {
            Shop.effect(4 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans5")
        void on(Scan5 scan) {
            Shop.effect(5 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans6")
        void on(Scan6 scan) {
            Shop.effect(6 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans7")
        void on(Scan7 scan) {
            Shop.effect(7 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans8")
        void on(Scan8 scan) {
            Shop.effect(8 + " " + scan.id() + " " + scan.text().length());
        }

        @Incoming("scans9")
        void on(Scan9 scan) {
            Shop.effect(9 + " " + scan.id() + " " + scan.text().length());
        }
    }
}
