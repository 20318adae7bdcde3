package org.eeoutbox.tests.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.eeoutbox.tests.guides.Tutorial.ORDER;

import org.eeoutbox.OutboxMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SecurityGuideTest {
    private static final String ON_SERVERS = "The console's PayaraIT, WildFlyIT and LibertyIT run it.";

    @RegisterExtension
    static final Guide PAGE = new Guide("topics/security.md")
            .notRun("@RunAs", ON_SERVERS)
            .notRun("<glassfish-web-app>", ON_SERVERS)
            .notRun("<application-bnd", ON_SERVERS)
            .notRun("BILLING_PASSWORD", ON_SERVERS);

    private static final String IBAN = "DE02120300000000202051";

    @Test
    void aSensitiveEventIsStoredEncryptedAndConsumersDecryptIt() throws Exception {
        Project project = new Project()
                .java(PAGE.java("record PaymentTaken"))
                .properties(PAGE.properties("outbox.payload.keys").replace("…", Tutorial.KEY))
                .java("""
                        @ApplicationScoped
                        public class Payments {
                            @Inject Event<PaymentTaken> taken;

                            @Transactional public void take(UUID id, String iban) { taken.fire(new PaymentTaken(id, iban)); }

                            @Incoming("orders") public void on(PaymentTaken event) { System.out.println(event.iban()); }

                            public byte[] decrypt(String contentType, byte[] payload) { %s return json; }
                        }
                        """, PAGE.java("keys.reveal"));
        try (Application shop = project.deploy()) {
            shop.call("Payments", "take", ORDER, IBAN);
            shop.outbox().relay();

            OutboxMessage stored = shop.outbox().committed().get(0);
            assertThat(stored.contentType()).isEqualTo("application/vnd.eeoutbox.aes-gcm");
            assertThat(Application.payload(stored)).doesNotContain(IBAN);
            shop.assertPrinted(IBAN);
            assertThat((byte[]) shop.call(
                            "Payments",
                            "decrypt",
                            stored.contentType(),
                            stored.payload().orElseThrow()))
                    .asString(UTF_8)
                    .isEqualTo("{\"iban\":\"%s\",\"id\":\"%s\"}", IBAN, ORDER);
        }
    }
}
