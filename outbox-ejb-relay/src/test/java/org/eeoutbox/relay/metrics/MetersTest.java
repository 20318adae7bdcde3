package org.eeoutbox.relay.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import java.util.Optional;
import org.jboss.weld.environment.se.Weld;
import org.junit.jupiter.api.Test;

class MetersTest {

    /** Provides the bean as a server does. */
    public static class Telemetry implements Extension {
        private final OpenTelemetry instance;

        Telemetry(OpenTelemetry instance) {
            this.instance = instance;
        }

        void add(@Observes AfterBeanDiscovery discovery) {
            discovery.addBean().types(OpenTelemetry.class).createWith(context -> instance);
        }
    }

    static class Application {}

    @Test
    void anSdkWithAReaderExports() {
        SdkMeterProvider provider = SdkMeterProvider.builder()
                .registerMetricReader(InMemoryMetricReader.create())
                .build();
        assertThat(backend(OpenTelemetrySdk.builder().setMeterProvider(provider).build()))
                .contains("OpenTelemetry");
    }

    @Test
    void aDisabledSdkExportsNothing() {
        assertThat(backend(OpenTelemetry.noop())).isEmpty();
    }

    @Test
    void anSdkForTracesOnlyExportsNothing() {
        assertThat(backend(OpenTelemetrySdk.builder().build())).isEmpty();
    }

    private static Optional<String> backend(OpenTelemetry telemetry) {
        try (SeContainer container = new Weld()
                .disableDiscovery()
                .addBeanClass(Application.class)
                .addExtension(new Telemetry(telemetry))
                .initialize()) {
            return Meters.find(container).map(Meter::name);
        }
    }
}
