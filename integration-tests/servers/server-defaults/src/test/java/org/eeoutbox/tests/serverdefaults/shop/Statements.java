package org.eeoutbox.tests.serverdefaults.shop;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.Idempotent;

/** Consumers that go past the persistence context. */
@ApplicationScoped
public class Statements {
    @PersistenceContext
    EntityManager em;

    @Resource(lookup = "java:comp/env/jdbc/shop")
    DataSource dataSource;

    @Inject
    Mailbox mailbox;

    /** JDBC doubles what the previous call has left unflushed, and the entity then adds one. */
    @Incoming("jdbc")
    @Idempotent("jdbc")
    public void restock(Events.Jdbc event) throws SQLException {
        execute("UPDATE stock SET quantity = quantity * 2 WHERE id = ?", 1);
        Stock stock = em.find(Stock.class, 1);
        em.refresh(stock);
        stock.add(1);
        em.persist(new Note("jdbc", event.number(), stock.getQuantity()));
    }

    /** Reads the entity that the previous call's bulk update has changed. */
    @Incoming("bulk")
    @Idempotent("bulk")
    public void raise(Events.Bulk event) {
        em.persist(new Note("bulk", event.number(), em.find(Tally.class, "bulk").getTotal()));
        Tally.add(em, "bulk", 10);
    }

    /** Catches a duplicate key, after which PostgreSQL will not commit. */
    @Incoming("duplicates")
    @Idempotent("duplicates")
    public void redeem(Events.Duplicates event) throws SQLException {
        execute("INSERT INTO redemption (event) VALUES (?)", event.number());
        try {
            execute("INSERT INTO coupon (code) VALUES (?)", event.number());
        } catch (SQLException e) {
            if (!e.getSQLState().startsWith("23")) {
                throw e;
            }
        }
    }

    /** Has no inbox, so nothing undoes or prevents a second mail. The procedure fails with SQLState 40001. */
    @Incoming("conflicts")
    public void conflict(Events.Conflicts event) throws SQLException {
        mailbox.send("conflicts", event.number());
        execute("CALL serialization_failure(?)", event.number());
    }

    private void execute(String sql, int parameter) throws SQLException {
        try (Connection connection = dataSource.getConnection();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setInt(1, parameter);
            statement.execute();
        }
    }
}
