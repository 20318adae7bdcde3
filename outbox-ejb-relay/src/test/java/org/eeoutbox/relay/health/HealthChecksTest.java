package org.eeoutbox.relay.health;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eeoutbox.relay.channel.ChannelExtension;
import org.eeoutbox.relay.ejb.BeanParts;
import org.eeoutbox.relay.node.Node;
import org.junit.jupiter.api.Test;

/** The checks as a server finds and calls them. */
class HealthChecksTest {

    /** The server's part of MicroProfile Health. */
    private static final class Builder extends HealthCheckResponseBuilder {
        private final Map<String, Object> data = new TreeMap<>();
        private String name = "";
        private boolean up;

        @Override
        public Builder name(String name) {
            this.name = name;
            return this;
        }

        @Override
        public Builder withData(String key, String value) {
            data.put(key, value);
            return this;
        }

        @Override
        public Builder withData(String key, long value) {
            return withData(key, Long.toString(value));
        }

        @Override
        public Builder withData(String key, boolean value) {
            return withData(key, Boolean.toString(value));
        }

        @Override
        public Builder up() {
            return status(true);
        }

        @Override
        public Builder down() {
            return status(false);
        }

        @Override
        public Builder status(boolean up) {
            this.up = up;
            return this;
        }

        @Override
        public HealthCheckResponse build() {
            return new HealthCheckResponse(name, up ? Status.UP : Status.DOWN, Optional.of(data));
        }
    }

    @Test
    @SuppressWarnings("deprecation") // The alternative is a service file, which every test of the module would see.
    void aNodeIsAliveWhileItStartsAndReadyOnlyAfterwards() {
        HealthCheckResponse.setResponseProvider(Builder::new);
        try (SeContainer container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new HealthExtension(), ChannelExtension.withoutConnectors())
                .addBeanClasses(Builder.class)
                .initialize()) {
            assertThat(call(container, Liveness.Literal.INSTANCE)).containsExactly("outbox-relay UP {relay=starting}");
            assertThat(call(container, Readiness.Literal.INSTANCE))
                    .containsExactly("outbox-channels UP {relay=starting}", "outbox-tables DOWN {relay=starting}");

            Node node = Node.start(
                    new BeanParts(container.select(ChannelExtension.class).get(), container), Thread::new);
            container.getBeanManager().getExtension(HealthExtension.class).report(node::status);

            assertThat(call(container, Readiness.Literal.INSTANCE))
                    .hasSize(2)
                    .allSatisfy(line -> assertThat(line).contains(" UP ").doesNotContain("starting"));
            node.stop();
        }
    }

    private static List<String> call(SeContainer container, Annotation kind) {
        return container.select(HealthCheck.class, kind).stream()
                .map(HealthCheck::call)
                .map(each -> each.getName() + " " + each.getStatus() + " "
                        + each.getData().orElseThrow())
                .sorted()
                .toList();
    }
}
