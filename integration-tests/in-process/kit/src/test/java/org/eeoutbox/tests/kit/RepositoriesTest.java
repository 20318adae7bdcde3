package org.eeoutbox.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.data.repository.DataRepository;
import jakarta.data.repository.Repository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import org.eeoutbox.testing.junit.OutboxTest;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repositories without an implementation. KitPlatformsIT runs Hibernate's processor. */
@NullMarked
@Tag("smoke")
@OutboxTest(beans = {Shop.class, RepositoriesTest.Catalogue.class})
class RepositoriesTest {
    @Inject
    Catalogue catalogue;

    @Test
    void theApplicationStartsAndACallNamesThePage() {
        assertThatThrownBy(catalogue::size)
                .isInstanceOf(UnsupportedOperationException.class)
                .hasMessageContainingAll(Books.class.getName(), "docs/topics/jakarta-data.md");
    }

    @Nested
    class WithAMock {
        @Produces
        Books books = () -> 7;

        @Test
        void theMockIsCalled() {
            assertThat(catalogue.size()).isEqualTo(7);
        }
    }

    @Repository
    interface Books extends DataRepository<Object, Long> {
        long count();
    }

    @ApplicationScoped
    static class Catalogue {
        @Inject
        Books books;

        long size() {
            return books.count();
        }
    }
}
