package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class, config = "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider")
@Tag("smoke")
class HibernateIT extends TestOutboxTest {
    @PersistenceContext
    EntityManager em;

    @Test
    void usesTheNamedProvider() {
        assertThat(em.getDelegate()).isInstanceOf(org.hibernate.Session.class);
    }

    /** Maven selects that version where hibernate-core is declared before the kit. The pom imitates it. */
    @Test
    void runsWithTheLoggingLibraryOfHibernate() {
        assertThat(Logger.class.getPackage().getImplementationVersion()).isEqualTo("3.5.0.Final");
    }
}
