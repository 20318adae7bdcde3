package org.eeoutbox.tests.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.eeoutbox.tests.tenants.Application.await;
import static org.eeoutbox.tests.tenants.Setup.Option.KAFKA;
import static org.eeoutbox.tests.tenants.Setup.Option.NO_BEAN;
import static org.eeoutbox.tests.tenants.Setup.Option.NO_CONSUMERS;
import static org.eeoutbox.tests.tenants.Setup.Option.NO_DEFAULT_TENANT;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.eeoutbox.lab.Http;
import org.eeoutbox.lab.WildFly;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hibernate's three styles, one deployment after the other. */
class WildFlyIT {
    private static Server server;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        server = Server.wildFly(WildFly.in(directory));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Nested
    class ColumnLocal extends Deployed implements ColumnContract {
        ColumnLocal() {
            super(server, Style.COLUMN);
        }
    }

    @Nested
    class ColumnKafka extends Deployed implements ColumnContract, DerivingContract {
        ColumnKafka() {
            super(server, Style.COLUMN, KAFKA);
        }
    }

    @Nested
    class SchemaLocal extends Deployed implements OneStoreContract {
        SchemaLocal() {
            super(server, Style.SCHEMA);
        }
    }

    @Nested
    class SchemaKafka extends Deployed implements OneStoreContract, DerivingContract {
        SchemaKafka() {
            super(server, Style.SCHEMA, KAFKA);
        }
    }

    @Nested
    class DatabaseLocal extends Deployed implements DatabaseContract {
        DatabaseLocal() {
            super(server, Style.DATABASE);
        }
    }

    @Nested
    class DatabaseKafka extends Deployed implements DatabaseContract, KafkaContract {
        DatabaseKafka() {
            super(server, Style.DATABASE, KAFKA);
        }
    }

    /** With the manual's resolver, every use of the persistence unit outside a tenant fails. */
    @Nested
    class WithoutDefault extends Deployed implements DatabaseContract, KafkaContract {
        WithoutDefault() {
            super(server, Style.DATABASE, KAFKA, NO_DEFAULT_TENANT);
        }
    }

    /** It only publishes, so it deploys. */
    @Nested
    class WithoutBean extends Deployed {
        WithoutBean() {
            super(server, Style.DATABASE, KAFKA, NO_BEAN, NO_CONSUMERS);
        }

        @Test
        void captureFailsInADatabaseWithoutARelay() {
            app().databases().createOutbox("acme");

            assertThatThrownBy(() -> app().place("acme", 42, 1)).hasMessageContainingAll("relay", "Tenants");

            assertThat(app().databases().strings("acme", DatabaseContract.UNPUBLISHED))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void consumersWithoutTheBeanFailTheDeployment(boolean hasDefault) throws IOException {
        Setup setup =
                hasDefault ? Setup.of(Style.DATABASE, NO_BEAN) : Setup.of(Style.COLUMN, NO_BEAN, NO_DEFAULT_TENANT);
        int from = server.process.logText().length();

        assertThatIOException().isThrownBy(() -> new Application("Refused-" + hasDefault, server, setup));

        assertThat(server.process.awaitLog(from, "'shop' has a tenant resolver.*"))
                .contains("[billing, importing]", "org.eeoutbox.spi.Tenants");
    }

    /** The requests of its README, on the server's own database. */
    @Nested
    class Example {
        @Test
        void eachTenantSeesOnlyItsOwnInvoice() throws Exception {
            Path war = Path.of("../../../examples/tenants/target/tenants.war");
            server.process.deploy(war);
            try {
                assertThat(place("acme", "id=42&total=10")).isEqualTo(204);
                assertThat(place("globex", "id=42&total=20")).isEqualTo(204);
                assertThat(place("initech", "id=42&total=30")).isEqualTo(400);

                await().untilAsserted(() -> {
                    assertThat(invoices("acme")).containsOnlyOnce("\"total\"").contains("\"total\":10");
                    assertThat(invoices("globex")).containsOnlyOnce("\"total\"").contains("\"total\":20");
                });
            } finally {
                server.process.undeploy(war);
            }
        }

        private int place(String tenant, String form) throws Exception {
            return send(request(tenant, "orders")
                            .header("Content-Type", "application/x-www-form-urlencoded")
                            .POST(HttpRequest.BodyPublishers.ofString(form)))
                    .statusCode();
        }

        private String invoices(String tenant) throws Exception {
            return send(request(tenant, "orders/invoices")).body();
        }

        private HttpRequest.Builder request(String tenant, String path) {
            return HttpRequest.newBuilder(server.process.uri().resolve("tenants/api/" + path))
                    .header("Tenant", tenant);
        }

        private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
            return Http.client().send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }
}
