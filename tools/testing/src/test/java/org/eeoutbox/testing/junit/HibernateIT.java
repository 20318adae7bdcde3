package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import org.junit.jupiter.api.Test;

@OutboxTest(beans = Shop.class, config = "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider")
class HibernateIT extends TestOutboxTest {
    @PersistenceContext
    EntityManager em;

    @Test
    void usesTheNamedProvider() {
        assertThat(em.getDelegate()).isInstanceOf(org.hibernate.Session.class);
    }
}
