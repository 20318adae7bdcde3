package org.eeoutbox.tests.tracing;

import org.eeoutbox.lab.KafkaBroker;

/** The agent on a server whose MicroProfile Telemetry is on too, with outbox-kafka. */
class AgentAndTelemetryIT extends AgentContract {
    @Override
    ShopWar startBroker() {
        KafkaBroker broker = closedAtEnd(KafkaBroker.builder().fast().start());
        broker.createTopic("orders", 3);
        return ShopWar.forKafka(broker.bootstrapServers());
    }

    @Override
    ShopWar withTracing(ShopWar war) {
        return war.with("otel.sdk.disabled=false").with("otel.traces.exporter=otlp");
    }
}
