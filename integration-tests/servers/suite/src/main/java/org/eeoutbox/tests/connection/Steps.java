package org.eeoutbox.tests.connection;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eeoutbox.ConsumedEvent;
import org.eeoutbox.Idempotent;
import org.eeoutbox.tests.connection.Work.Fired;
import org.eeoutbox.tests.connection.Work.Step;

/** Consumers that all do the same {@link Work}. Each action has its own, since a consumer loses its batches for good. */
@ApplicationScoped
public class Steps {

    static final String SINGLE = "single";
    static final String BATCHED = "batched";
    static final String HANGING = "hanging";
    static final String HANGING_AND_COMMITTING = "hanging-and-committing";
    static final String SLOW = "slow";
    static final String WITHOUT_INBOX = "without-inbox";

    @Inject
    Work work;

    @Incoming(SINGLE)
    @Idempotent("single")
    public void single(Step step) throws Exception {
        work.run(step);
    }

    @Incoming(WITHOUT_INBOX)
    @Transactional(rollbackOn = Exception.class)
    public void withoutInbox(Step step) throws Exception {
        work.run(step);
    }

    @Incoming("fired")
    @Idempotent("fired")
    public void fired(Fired event) throws Exception {
        work.insert(event.step() + " fired");
    }

    @Incoming(BATCHED)
    @Idempotent("COMMIT")
    public void commit(@ConsumedEvent(type = "COMMIT") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("SQL_COMMIT")
    public void sqlCommit(@ConsumedEvent(type = "SQL_COMMIT") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("COMMIT_AND_THROW")
    public void commitAndThrow(@ConsumedEvent(type = "COMMIT_AND_THROW") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("ROLLBACK")
    public void rollback(@ConsumedEvent(type = "ROLLBACK") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("SQL_ROLLBACK")
    public void sqlRollback(@ConsumedEvent(type = "SQL_ROLLBACK") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("CLOSE")
    public void close(@ConsumedEvent(type = "CLOSE") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("AUTO_COMMIT")
    public void autoCommit(@ConsumedEvent(type = "AUTO_COMMIT") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("DDL")
    public void ddl(@ConsumedEvent(type = "DDL") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("PROCEDURE")
    public void procedure(@ConsumedEvent(type = "PROCEDURE") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(BATCHED)
    @Idempotent("COMMIT_AND_NOTIFY")
    public void commitAndNotify(@ConsumedEvent(type = "COMMIT_AND_NOTIFY") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(HANGING)
    @Idempotent("HANG")
    public void hang(@ConsumedEvent(type = "HANG") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(HANGING_AND_COMMITTING)
    @Idempotent("HANG_AND_COMMIT")
    public void hangAndCommit(@ConsumedEvent(type = "HANG_AND_COMMIT") Step step) throws Exception {
        work.run(step);
    }

    @Incoming(SLOW)
    @Idempotent("SLOW_PROCEDURE")
    public void slowProcedure(@ConsumedEvent(type = "SLOW_PROCEDURE") Step step) throws Exception {
        work.run(step);
    }
}
