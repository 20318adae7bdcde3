package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;
import org.eeoutbox.testing.junit.OutboxTest;
import org.eeoutbox.testing.junit.TestOutbox;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("smoke")
@OutboxTest(beans = {Shop.class, MappedSchemasTest.Book.class, MappedSchemasTest.Author.class})
class MappedSchemasTest {
    private static final String GENERATED = "jakarta.persistence.schema-generation.database.action=create";

    @PersistenceContext
    EntityManager em;

    @Test
    void entitiesAreStoredInANewAndAnExistingSchema(TestOutbox outbox) {
        outbox.inTransaction(() -> {
            em.persist(new Book());
            em.persist(new Author());
        });

        assertThat(em.createNativeQuery("SELECT name FROM shop.book, public.author")
                        .getSingleResult())
                .isEqualTo("Ann");
    }

    @Nested
    @OutboxTest(config = GENERATED)
    class WithTheUnitsOwnGeneration {
        @Test
        @SuppressWarnings("JUnitMethodInvoked") // The same test, on another provider.
        void theSchemaIsCreated(TestOutbox outbox) {
            entitiesAreStoredInANewAndAnExistingSchema(outbox);
        }
    }

    @Nested
    @OutboxTest(config = {GENERATED, "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider"})
    class WithHibernatesGeneration {
        @Test
        @SuppressWarnings("JUnitMethodInvoked") // The same test, on another provider.
        void theSchemaIsCreated(TestOutbox outbox) {
            entitiesAreStoredInANewAndAnExistingSchema(outbox);
        }
    }

    @Entity(name = "Book")
    @Table(schema = "shop", name = "book")
    public static class Book {
        @Id
        @GeneratedValue(strategy = GenerationType.SEQUENCE, generator = "books")
        @SequenceGenerator(name = "books", schema = "numbers", sequenceName = "books")
        long id;
    }

    @Entity(name = "Author")
    @Table(schema = "public", name = "author")
    public static class Author {
        @Id
        String name = "Ann";
    }
}
