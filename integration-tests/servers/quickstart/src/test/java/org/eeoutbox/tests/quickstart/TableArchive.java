package org.eeoutbox.tests.quickstart;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import org.eeoutbox.spi.PublishedArchive;

/** Added to the quickstart: copies the aggregate ids of expired history into a table. */
@ApplicationScoped
public class TableArchive implements PublishedArchive {
    @PersistenceContext
    EntityManager em;

    @Override
    @Transactional
    public void archive(List<Published> events) {
        for (Published published : events) {
            em.createNativeQuery("INSERT INTO archive (aggregateid) VALUES (?)")
                    .setParameter(1, published.event().message().aggregateId())
                    .executeUpdate();
        }
    }
}
