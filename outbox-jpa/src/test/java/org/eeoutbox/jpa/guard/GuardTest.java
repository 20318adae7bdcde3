package org.eeoutbox.jpa.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.ResourceBundle;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** StartMessagesIT checks the servers' names on the servers. */
class GuardTest {

    private static final ClassLoader TESTS = GuardTest.class.getClassLoader();

    private final List<String> warnings = new ArrayList<>();
    private final Set<Guard> checked = EnumSet.noneOf(Guard.class);

    @Test
    void theProvidersAndKafkaHaveTheirNamesAndNoServersGuardApplies() {
        checkAll(TESTS);

        assertThat(warnings).isEmpty();
        assertThat(checked)
                .containsExactlyInAnyOrder(
                        Guard.HIBERNATE_BATCHES,
                        Guard.HIBERNATE_TENANTS,
                        Guard.ECLIPSELINK_BATCHES,
                        Guard.ECLIPSELINK_TENANTS,
                        Guard.KAFKA_LOGINS);
    }

    @Test
    void aRenamedClassIsReportedOnceWithItsConsequence() {
        checkAll(without("org.apache.kafka.common.security.scram."));
        checkAll(without("org.apache.kafka.common.security.scram."));

        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("OUTBOX-174", "KAFKA_LOGINS", "$ScramSaslClientFactory.", "login may fail");
    }

    @Test
    void anAbsentProviderIsNoProblem() {
        checkAll(without("org.hibernate."));

        assertThat(warnings).isEmpty();
    }

    @Test
    void aRenamedMemberIsFoundAmongInheritedAndPrivateOnes() {
        assertThat(new VisibleClasses(Object.class, TESTS)
                        .missing(List.of("java.util.ArrayList#elementData,modCount,old|stream,gone")))
                .containsExactly("java.util.ArrayList.gone");
    }

    @ParameterizedTest
    @CsvSource({
        "com.sun.aas.instanceRoot, PAYARA_ENLISTMENT, org.glassfish.internal.api.Globals",
        "com.sun.aas.instanceRoot, WELD_OBSERVERS, DeferredEventNotification",
        "jboss.server.data.dir, WILDFLY_TRANSACTIONS, TransactionImple",
        "wlp.install.dir, LIBERTY_TRANSACTIONS, RegisteredResources"
    })
    void aServerThatHasRenamedEverythingIsStillRecognised(String property, Guard guard, String name) {
        System.setProperty(property, "/server");
        try {
            checkAll(ClassLoader.getPlatformClassLoader());
        } finally {
            System.clearProperty(property);
        }

        assertThat(warnings).anySatisfy(warning -> assertThat(warning).contains(guard.name(), name, guard.advice));
    }

    private static ClassLoader without(String prefix) {
        return new ClassLoader(TESTS) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith(prefix)) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
    }

    /** All but SmallRye's connector, which is checked only where it is a bean. */
    private void checkAll(ClassLoader application) {
        for (Component component : EnumSet.complementOf(EnumSet.of(Component.SMALLRYE_KAFKA))) {
            component.check(new VisibleClasses(Object.class, application), checked, new Warnings());
        }
    }

    private final class Warnings implements System.Logger {
        @Override
        public String getName() {
            return "test";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String message, Throwable thrown) {
            if (level == Level.WARNING) {
                warnings.add(message);
            }
        }

        @Override
        public void log(Level level, ResourceBundle bundle, String format, Object... parameters) {
            log(level, bundle, format, (Throwable) null);
        }
    }
}
