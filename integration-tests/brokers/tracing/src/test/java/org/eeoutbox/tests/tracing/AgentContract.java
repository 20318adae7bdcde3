package org.eeoutbox.tests.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.io.IOException;
import java.util.List;
import org.eeoutbox.lab.Markdown;
import org.eeoutbox.lab.Maven;
import org.eeoutbox.lab.PayaraMicroBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With OpenTelemetry's Java agent, which also instruments JDBC and the broker's client, and exports the log. */
abstract class AgentContract extends TracingContract {
    private static final String AGENT = "io.opentelemetry.javaagent:opentelemetry-javaagent:2.34.0:jar";

    @Override
    ShopWar withTracing(ShopWar war) {
        return war.with(
                Markdown.page("docs/topics/tracing.md").code("properties").get(0));
    }

    @Override
    void trace(PayaraMicroBuilder builder) throws IOException {
        builder.jvmArgument("-javaagent:" + Maven.ofThisBuild().resolve(AGENT));
    }

    @ParameterizedTest
    @CsvSource({"shipping, OUTBOX-323 OUTBOX-334 OUTBOX-217", "mailer, OUTBOX-323 OUTBOX-216 OUTBOX-217"})
    void aSearchByTraceIdFindsAFailuresCauseAndFate(String consumer, String ids) throws Exception {
        String trace = place(consumer + "-fails", SAMPLED, "");

        eventually()
                .untilAsserted(() -> assertThat(collector.logsOf(trace))
                        .extracting(line -> line.getBody().getStringValue().replaceFirst("(?s) .*", ""))
                        .contains(ids.split(" ", -1)));
        LogRecord cause = collector.logsOf(trace).stream()
                .filter(line -> line.getBody().getStringValue().startsWith("OUTBOX-323"))
                .findFirst()
                .orElseThrow();
        assertThat(cause.toString()).contains("The card 4111 was declined", "Shop.java");
        Span call = eventually()
                .until(() -> spansOf(trace, cause), spans -> !spans.isEmpty())
                .get(0);
        assertThat(call.getName()).startsWith("process ");
        assertThat(call.getStatus().getCode()).isEqualTo(Status.StatusCode.STATUS_CODE_ERROR);
        assertThat(call.toString()).doesNotContain("declined");
    }

    private List<Span> spansOf(String trace, LogRecord line) {
        return collector.spansOf(trace).stream()
                .filter(span -> span.getSpanId().equals(line.getSpanId()))
                .toList();
    }
}
