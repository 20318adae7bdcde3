package org.eeoutbox.tests.delivery;

import org.eeoutbox.testing.junit.OutboxTest;
import org.junit.jupiter.api.Tag;

@OutboxTest(
        beans = {Ledger.Books.class, Ledger.Request.class, Purchases.class},
        config = {
            "jakarta.persistence.provider=org.hibernate.jpa.HibernatePersistenceProvider",
            "outbox.attempts.max=1",
            "mp.messaging.outgoing.bookings.connector=smallrye-kafka",
            "mp.messaging.incoming.single.connector=smallrye-kafka",
            "mp.messaging.incoming.batched.connector=smallrye-kafka",
            "mp.messaging.incoming.crowded.connector=smallrye-kafka",
            "mp.messaging.incoming.plain.connector=smallrye-kafka",
            "mp.messaging.incoming.singleton.connector=smallrye-kafka",
            "outbox.consumer.single.on-failure=skip",
            "outbox.consumer.plain.on-failure=skip",
            "outbox.consumer.batched.batch-size=50",
            "outbox.consumer.batched.on-failure=skip",
            "outbox.consumer.batched.slow-after=1h",
            "outbox.consumer.singleton.batch-size=50",
            "outbox.consumer.singleton.slow-after=1h",
            "outbox.consumer.crowded.batch-size=50",
            "outbox.consumer.crowded.slow-after=3s",
            "outbox.consumer.crowded.timeout=1d",
            "outbox.consumer.crowded.spare-threads=0"
        })
@Tag("full")
class HibernateBatchEqualityIT extends BatchEqualityTest {}
