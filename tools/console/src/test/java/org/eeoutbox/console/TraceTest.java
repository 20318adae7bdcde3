package org.eeoutbox.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import org.jsoup.nodes.Element;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
class TraceTest extends EmbeddedConsole {

    private static final String SERVER =
            "\tat org.jboss.invocation.InterceptorContext.proceed(InterceptorContext.java:422)\n";

    @Test
    void showsTheApplicationsFramesAndFoldsTheRest() {
        String stored = "java.lang.IllegalStateException: " + Tables.MARKUP + "\n"
                + "\tat java.util.Objects.requireNonNull(Objects.java:233)\n"
                + "\tat shop.Billing.<init>(Billing.java:32)\n"
                + "\tat shop.Billing$Proxy$_$$_WeldSubclass.on$$super(Unknown Source)\n"
                + "\tat org.eeoutbox.relay.engine.Worker.run(Worker.java:1)\n"
                + SERVER.repeat(110)
                + "\t... 40 more\n"
                + "\t... 2 more causes\n"
                + "Caused by: java.sql.SQLException: no\n"
                + "  at java.util.InTheMessage\n"
                + "\tat org.h2.Db.<x-text>(Db.java:1)\n"
                + "\tat javafaker.Names.next(Names.java:7)";
        AggregatePagesTest.parkOrder42();
        TABLES.sql("UPDATE outbox_quarantine SET stack_trace = ?", stored);

        for (String path : List.of("event?id=" + Tables.POISON, "aggregate?aggregateType=order&aggregateId=42")) {
            Element trace = VIEWER.get(path).html().expectFirst(".trace");

            assertThat(lines(trace, ".frames > pre").lines())
                    .containsExactly(
                            "java.lang.IllegalStateException: " + Tables.MARKUP,
                            "\tat shop.Billing.<init>(Billing.java:32)",
                            "\t... 2 more causes",
                            "Caused by: java.sql.SQLException: no",
                            "  at java.util.InTheMessage",
                            "\tat javafaker.Names.next(Names.java:7)");
            assertThat(trace.select(".frames > details:not([open]) > summary").eachText())
                    .containsExactly("1 more line", "113 more lines", "1 more line");
            assertThat(lines(trace, "pre")).isEqualTo(stored);
            assertThat(trace.select("x-text")).isEmpty();
        }
        assertThat(VIEWER.get("api/event?id=" + Tables.POISON).json().getString("stackTrace"))
                .isEqualTo(stored);
    }

    private static String lines(Element trace, String selector) {
        return trace.select(selector).stream().map(Element::wholeText).collect(Collectors.joining("\n"));
    }
}
