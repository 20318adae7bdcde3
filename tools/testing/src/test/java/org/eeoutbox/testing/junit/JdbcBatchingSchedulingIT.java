package org.eeoutbox.testing.junit;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;

/** {@link HibernateSchedulingIT} with JDBC batching and ordered statements. */
@NullMarked
@OutboxTest(
        beans = SchedulingTest.Library.class,
        config = {
            "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider",
            "hibernate.jdbc.batch_size=50",
            "hibernate.order_inserts=true",
            "hibernate.order_updates=true",
            "outbox.capture=sql",
            "outbox.inbox.desk.order=reject",
            "mp.messaging.outgoing.fees.connector=smallrye-kafka"
        })
@Tag("full")
class JdbcBatchingSchedulingIT extends SchedulingTest {}
