package org.eeoutbox.testing.junit;

import org.junit.jupiter.api.Tag;

@OutboxTest(
        beans = SchedulingTest.Library.class,
        config = {
            "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider",
            "outbox.capture=sql",
            "outbox.inbox.desk.order=reject",
            "mp.messaging.outgoing.fees.connector=smallrye-kafka"
        })
@Tag("full")
class HibernateSchedulingIT extends SchedulingTest {}
