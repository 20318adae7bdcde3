package org.eeoutbox.tests.consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.EventMetadata;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps a table of another producer's compacted topic. A record with the header "fail" fails once, and is parked. */
@NullMarked
@ApplicationScoped
public class Catalogue {

    public record Product(String name) {}

    private final Set<String> failed = ConcurrentHashMap.newKeySet();

    @PersistenceContext
    EntityManager em;

    @Incoming("products-own")
    @Transactional
    public void onOwn(@Nullable Product product, EventMetadata metadata) {
        apply(product, metadata);
    }

    @Incoming("products-server")
    @Transactional
    public void onServers(@Nullable Product product, EventMetadata metadata) {
        apply(product, metadata);
    }

    private void apply(@Nullable Product product, EventMetadata metadata) {
        String topic = metadata.topic().orElseThrow();
        String key = HexFormat.of().formatHex(metadata.keyBytes().orElseThrow());
        String place =
                metadata.partition().orElseThrow() + "@" + metadata.offset().orElseThrow();
        if (metadata.header("fail").isPresent() && failed.add(topic + place)) {
            throw new IllegalStateException("The first call fails.");
        }
        if (product == null) {
            em.createNativeQuery("DELETE FROM foreign_product WHERE topic = ?1 AND hex_key = ?2")
                    .setParameter(1, topic)
                    .setParameter(2, key)
                    .executeUpdate();
        } else {
            em.createNativeQuery("INSERT INTO foreign_product VALUES (?1, ?2, ?3)")
                    .setParameter(1, topic)
                    .setParameter(2, key)
                    .setParameter(3, metadata.key().orElseThrow() + " " + product.name() + " " + place)
                    .executeUpdate();
        }
    }
}
