package org.eeoutbox.testing.junit;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

/** The kit's tests on Hibernate, with JDBC batching and ordered statements. */
@NullMarked
@OutboxTest(
        beans = Shop.class,
        config = {
            "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider",
            "hibernate.jdbc.batch_size=50",
            "hibernate.order_inserts=true",
            "hibernate.order_updates=true"
        })
@Tag("full")
class JdbcBatchingIT extends TestOutboxTest {}
