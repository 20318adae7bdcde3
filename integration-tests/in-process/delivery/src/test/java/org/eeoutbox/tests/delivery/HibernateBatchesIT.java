package org.eeoutbox.tests.delivery;

import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;

@OutboxTest(
        beans = Ledger.class,
        config = {
            "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider",
            "outbox.attempts.max=1",
            "mp.messaging.incoming.parking.connector=smallrye-kafka",
            "mp.messaging.incoming.slow.connector=smallrye-kafka",
            "mp.messaging.incoming.timed.connector=smallrye-kafka",
            "mp.messaging.incoming.mixed.connector=smallrye-kafka",
            "outbox.consumer.payments.batch-size=5",
            "outbox.consumer.payments.on-failure=skip",
            "outbox.consumer.payments.slow-after=1h",
            "outbox.consumer.parking.batch-size=5",
            "outbox.consumer.parking.slow-after=1h",
            "outbox.inbox.parking.order=reject",
            "outbox.consumer.slow.batch-size=5",
            "outbox.consumer.slow.on-failure=skip",
            "outbox.consumer.slow.slow-after=1s",
            "outbox.consumer.timed.batch-size=5",
            "outbox.consumer.timed.on-failure=skip",
            "outbox.consumer.timed.slow-after=1h",
            "outbox.consumer.timed.timeout=2s",
            "outbox.consumer.mixed.batch-size=5",
            "outbox.consumer.mixed.on-failure=skip",
            "outbox.consumer.mixed.slow-after=1h",
            "outbox.consumer.orders.batch-size=5",
            "outbox.consumer.orders.slow-after=1h",
            "outbox.consumer.slow.timeout=1h"
        })
@Tag("guard")
class HibernateBatchesIT extends BatchesTest {}
