package org.eeoutbox.tests.tenants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.eeoutbox.examples.tenants.OrderPlaced;
import org.eeoutbox.examples.tenants.PartnerTenants;
import org.eeoutbox.examples.tenants.TenantContext;
import org.eeoutbox.examples.tenants.TenantResolver;
import org.eeoutbox.lab.War;
import org.eeoutbox.tests.tenants.app.Actions;
import org.eeoutbox.tests.tenants.app.Clock;
import org.eeoutbox.tests.tenants.app.Consumers;
import org.eeoutbox.tests.tenants.app.DefaultingResolver;
import org.eeoutbox.tests.tenants.app.DerivingTenants;
import org.eeoutbox.tests.tenants.app.OrderImported;
import org.eeoutbox.tests.tenants.app.PaymentOverdue;
import org.eeoutbox.tests.tenants.app.Remote;
import org.eeoutbox.tests.tenants.app.Timers;

/** What an application is made of. Without options it delivers locally, has the bean, and its resolver has a default. */
record Setup(Style style, Set<Option> options) {

    enum Option {
        KAFKA,
        NO_BEAN,
        NO_CONSUMERS,
        NO_DEFAULT_TENANT,
        TIMERS
    }

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String UNIT = """
            <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
              <persistence-unit name="shop">
                <jta-data-source>%s</jta-data-source>
                <mapping-file>META-INF/outbox-orm.xml</mapping-file>
                %s
              </persistence-unit>
            </persistence>
            """;

    /**
     * Failing events of 'orders' are parked, and those of 'imports' retried in place. No test outlasts the attempts. On 'orders', the calls
     * of different tenants overlap.
     */
    private static final String SETTINGS = """
            shop.tenants=acme,globex
            outbox.schema=create
            outbox.attempts.max=1000
            outbox.attempts.min-delay=500ms
            outbox.attempts.max-delay=2s
            outbox.consumer.orders.concurrency=4
            outbox.inbox.billing.order=reject
            outbox.consumer.imports.on-failure=retry
            outbox.consumer.imports.batch-size=20
            outbox.consumer.imports.slow-after=1min
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String ROW_SECURITY = """
            tests.data-source=%s
            outbox.consumer.batched.batch-size=20
            outbox.consumer.batched.slow-after=1min
            outbox.consumer.transactional.on-failure=skip
            outbox.consumer.transactional.attempts.max=1
            """;

    @SuppressWarnings("InlineFormatString") // A long template.
    private static final String KAFKA = """
            mp.messaging.outgoing.%1$s.connector=outbox-kafka
            mp.messaging.outgoing.%1$s.bootstrap.servers=%2$s
            mp.messaging.outgoing.%1$s.topic=%3$s
            mp.messaging.incoming.%1$s-loopback.group.id=%3$s
            """;

    static Setup of(Style style, Option... options) {
        Set<Option> chosen = EnumSet.noneOf(Option.class);
        chosen.addAll(List.of(options));
        return new Setup(style, chosen);
    }

    /** Writes the WAR, and creates its topics, which are named after it and the channel. */
    Path assemble(String name, Server server) throws IOException {
        War war = War.create(Path.of("target/applications", name + ".war"))
                .withLibrariesOf(Path.of("target/libraries.war"), jar -> true)
                .withResource("META-INF/persistence.xml", UNIT.formatted(dataSource(server), unitSettings()))
                .withResource("META-INF/microprofile-config.properties", settings(name, server));
        for (Class<?> type : classes()) {
            war.withClass(type);
        }
        return war.path();
    }

    private String dataSource(Server server) {
        return style == Style.ROW_SECURITY ? server.restrictedDataSource() : server.dataSource();
    }

    /** The page on row-level security has an element of the unit, and the others have properties. */
    private String unitSettings() {
        return style == Style.ROW_SECURITY
                ? style.unitProperties()
                : "<properties>" + unitProperties() + "</properties>";
    }

    private String unitProperties() {
        return options.contains(Option.NO_DEFAULT_TENANT)
                ? style.unitProperties()
                : style.unitProperties().replace(TenantResolver.class.getName(), DefaultingResolver.class.getName());
    }

    private String settings(String name, Server server) {
        StringBuilder settings = new StringBuilder(SETTINGS + style.settings());
        settings.append("tests.entity=").append(style.entity().getName()).append('\n');
        if (style == Style.ROW_SECURITY) {
            settings.append(ROW_SECURITY.formatted(dataSource(server)));
        }
        if (options.contains(Option.KAFKA)) {
            for (String channel : List.of("orders", "imports")) {
                String topic = name + "." + channel;
                server.kafka().createTopic(topic, 1);
                settings.append(KAFKA.formatted(channel, server.kafka().bootstrapServers(), topic));
            }
        }
        return settings.toString();
    }

    private List<Class<?>> classes() {
        List<Class<?>> classes = new ArrayList<>(List.of(
                TenantContext.class,
                OrderPlaced.class,
                OrderImported.class,
                PaymentOverdue.class,
                Actions.class,
                Consumers.class,
                Remote.class,
                style.entity()));
        classes.addAll(style.providerClasses());
        if (style != Style.ECLIPSELINK_COLUMN && style != Style.ROW_SECURITY) {
            classes.addAll(List.of(TenantResolver.class, DefaultingResolver.class));
        }
        if (!options.contains(Option.NO_BEAN)) {
            classes.addAll(style.beans());
        }
        if (options.contains(Option.NO_CONSUMERS)) {
            classes.remove(Consumers.class);
        }
        if (options.contains(Option.TIMERS)) {
            classes.addAll(List.of(Timers.class, Clock.class));
            classes.replaceAll(type -> type == DerivingTenants.class ? PartnerTenants.class : type);
        }
        return classes;
    }
}
