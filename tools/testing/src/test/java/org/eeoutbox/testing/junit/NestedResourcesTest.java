package org.eeoutbox.testing.junit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@OutboxTest(beans = Shop.class, config = "outbox.defaults=5")
class NestedResourcesTest {
    private final KitLog log = new KitLog();

    @AfterEach
    void closeLog() {
        log.close();
    }

    @Nested
    class OnSet5 {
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

    @Nested
    @OutboxTest(config = "outbox.defaults=4")
    class OnSet4 {
        @Resource
        String greeting = "Only a server could inject this.";

        @Test
        void areIgnoredWithAWarning() {
            assertThat(greeting).startsWith("Only");
            assertThat(log.lines("OUTBOX-118")).singleElement().asString().contains("OnSet4");
        }
    }
}
