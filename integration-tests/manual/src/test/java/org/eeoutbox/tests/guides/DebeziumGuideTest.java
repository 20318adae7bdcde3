package org.eeoutbox.tests.guides;

import static java.math.BigDecimal.TEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import org.eeoutbox.jpa.retention.ReaderSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** {@code DebeziumIT} and {@code KafkaConnectIT} run the page's connector and its first SQL. */
class DebeziumGuideTest {

    @RegisterExtension
    static final Guide PAGE = new Guide("topics/debezium.md").notRun("OUTBOX-130", "Needs PostgreSQL.");

    @Test
    void theApplicationTheConnectorAndTheSqlNameTheSameSlotAndPublication() throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(PAGE.properties("outbox.relay")));

        ReaderSettings reader = ReaderSettings.read(new SmallRyeConfigBuilder()
                        .withSources(new PropertiesConfigSource(properties, "page", 100))
                        .build())
                .orElseThrow();

        assertThat(PAGE.block("json", "connector.class"))
                .contains("\"slot.name\": \"" + reader.slot() + '"')
                .contains("\"publication.name\": \"" + reader.publication() + '"');
        assertThat(PAGE.block("sql", "CREATE")).contains(" " + reader.publication() + " ", "'" + reader.slot() + "'");
        assertThat(PAGE.block("sql", "unread_bytes")).contains("'" + reader.slot() + "'");
        assertThat(PAGE.block("sql", "pg_drop")).contains("'" + reader.slot() + "'");
    }

    @Test
    void aPausedChannelKeepsItsEvents() throws Exception {
        try (Application shop = new Project().deploy()) {
            shop.outbox().relay(); // Registers the channel.
            shop.call("Orders", "place", TEN);

            shop.outboxctl(PAGE.block("sh", "pause"));
            shop.outbox().relay();

            assertThat(shop.outbox().pending()).hasSize(1);
        }
    }
}
