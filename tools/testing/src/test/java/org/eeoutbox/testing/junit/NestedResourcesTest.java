package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@OutboxTest(beans = Shop.class)
class NestedResourcesTest {

    @Nested
    class OfAnInnerClass {
        @PersistenceContext
        EntityManager em;

        @Resource
        DataSource source;

        @EJB
        Shop.Orders orders;

        @Test
        void areInjected() {
            orders.place("ann", "tea");

            assertThat(em.createNativeQuery("SELECT aggregateid FROM outbox_event")
                            .getSingleResult())
                    .isEqualTo("ann");
            assertThat(source).isNotNull();
        }
    }
}
