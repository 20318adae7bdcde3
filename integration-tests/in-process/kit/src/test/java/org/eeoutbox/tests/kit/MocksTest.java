package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.eeoutbox.Idempotent;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.mockito.Mock;
import org.mockito.junit.jupiter.MockitoExtension;

@Tag("full")
class MocksTest {
    @Nested
    @OutboxTest(beans = {Shop.class, Shipping.class})
    class ARestClient {
        @Produces
        @RestClient
        Carrier carrier = mock(Carrier.class);

        @Test
        void isReplaced(TestOutbox outbox) {
            outbox.receive("orders", new Shop.OrderPlaced("tea"));

            verify(carrier).ship("tea");
        }

        @Nested
        class InANestedTest {
            @Produces
            @RestClient
            Carrier inner = mock(Carrier.class);

            @Produces
            Shop.Billing billing = mock(Shop.Billing.class);

            @Test
            void theInnerFieldWinsAndAMockedConsumerIsRemoved(TestOutbox outbox) {
                outbox.receive("orders", new Shop.OrderPlaced("tea"));

                verify(inner).ship("tea");
                verifyNoInteractions(carrier, billing);
            }
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, RemotePrices.class, Till.class, WarmUp.class})
    @ExtendWith(MockitoExtension.class)
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class FilledByMockito {
        @Produces
        @Mock
        RemotePrices prices;

        @Inject
        Till till;

        @BeforeEach
        void startupCodeHasUsedTheMock(TestOutbox outbox) {
            verify(prices).of("warm-up");
            assertThat(outbox.committed()).isEmpty();
        }

        @RepeatedTest(2)
        void replacesAnEjbWithItsInterfaceAndStartupCode() {
            when(prices.of("tea")).thenReturn(7);

            assertThat(till.prices.of("tea")).isEqualTo(7);
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, RemotePrices.class, ListPrices.class, Till.class})
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class FilledBeforeEach {
        @Produces
        Prices prices;

        @Inject
        Till till;

        @Inject
        Catalogue catalogue;

        @BeforeEach
        void createMock() {
            prices = mock(Prices.class);
        }

        @RepeatedTest(2)
        void callsReachTheFieldsCurrentValue() {
            when(prices.of("tea")).thenReturn(7);
            assertThat(till.prices.of("tea")).isEqualTo(7);
            assertThat(catalogue.title()).isEqualTo("Spring");
        }

        @Test
        void anEmptyFieldIsNamed() {
            prices = null;
            assertThatThrownBy(() -> till.prices.of("tea"))
                    .hasMessageContaining("FilledBeforeEach.prices, which is null");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, RemotePrices.class, Till.class, Settings.class})
    class WithoutMockito {
        @Produces
        FixedPrices prices = new FixedPrices();

        @Produces
        Clock clock;

        @Produces
        @Named
        List<String> currencies = List.of("CHF");

        @Inject
        Till till;

        @Inject
        Clock injectedClock;

        @Inject
        @Named("currencies")
        List<String> injectedCurrencies;

        @Inject
        @Named("languages")
        List<String> languages;

        @Inject
        Catalogue catalogue;

        @Produces
        Catalogue catalogue(Prices current) {
            return () -> "Tea for " + current.of("tea");
        }

        @Test
        void fakesValuesAndMethodsReplaceOnlyTheirBeans() {
            clock = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

            assertThat(till.prices).isSameAs(prices);
            assertThat(injectedClock.millis()).isZero();
            assertThat(injectedCurrencies).containsExactly("CHF");
            assertThat(languages).containsExactly("en");
            assertThat(catalogue.title()).isEqualTo("Tea for 5");
        }
    }

    @Nested
    @OutboxTest(beans = {Shop.class, PartnerPrices.class, PartnerCatalogue.class, Till.class})
    class WithSettingsOfProduction {
        @Produces
        Prices prices = new FixedPrices();

        @Produces
        Catalogue catalogue = () -> "Winter";

        @Inject
        Till till;

        @Test
        void aReplacedBeanOrProducerNeedsNone() {
            assertThat(till.prices.of("tea")).isEqualTo(5);
        }
    }

    @Dependent
    public static class PartnerPrices implements Prices {
        @Inject
        @ConfigProperty(name = "partner.price")
        int price;

        private final int fee;

        @Inject
        PartnerPrices(@ConfigProperty(name = "partner.fee") int fee) {
            this.fee = fee;
        }

        @Override
        public int of(String item) {
            return price + fee;
        }
    }

    @Dependent
    public static class PartnerCatalogue {
        @Produces
        Catalogue catalogue(@ConfigProperty(name = "partner.title") String title) {
            return () -> title;
        }
    }

    @RegisterRestClient
    public interface Carrier {
        void ship(String item);
    }

    public interface Prices {
        int of(String item);
    }

    public interface Catalogue {
        String title();
    }

    static final class FixedPrices implements Prices {
        @Override
        public int of(String item) {
            return 5;
        }
    }

    @ApplicationScoped
    public static class Shipping {
        @Inject
        @RestClient
        Carrier carrier;

        @Incoming("orders")
        @Idempotent("shipping")
        public void on(Shop.OrderPlaced event) {
            carrier.ship(event.item());
        }
    }

    /** Can be neither deployed nor started in a test. */
    @Singleton
    @Startup
    public static class RemotePrices implements Prices {
        @Inject
        Carrier unsatisfied;

        @PostConstruct
        void connect() {
            throw new IllegalStateException("No network");
        }

        @Override
        public int of(String item) {
            return 1;
        }
    }

    @Stateless
    public static class ListPrices implements Prices, Catalogue {
        @Override
        public int of(String item) {
            return 3;
        }

        @Override
        public String title() {
            return "Spring";
        }
    }

    @Dependent
    public static class Till {
        @EJB(beanName = "RemotePrices")
        Prices prices;
    }

    @Singleton
    @Startup
    public static class WarmUp {
        @EJB
        RemotePrices prices;

        @PostConstruct
        void start() {
            prices.of("warm-up");
        }
    }

    @Dependent
    public static class Settings {
        @Produces
        Clock clock = Clock.systemUTC();

        @Produces
        @Named
        List<String> currencies = List.of("EUR");

        @Produces
        @Named
        List<String> languages = List.of("en");
    }
}
