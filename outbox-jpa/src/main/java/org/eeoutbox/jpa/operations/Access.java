package org.eeoutbox.jpa.operations;

import java.util.Optional;
import java.util.function.Function;
import org.eeoutbox.jpa.operations.tables.Operator;
import org.eeoutbox.operations.AggregateKey;
import org.eeoutbox.operations.EventCriteria;
import org.jspecify.annotations.NullMarked;

/** Finds the operator and the store for a call. A bean checks roles and chooses among stores; a tool has one database. */
@NullMarked
interface Access {

    /** What a caller needs. An operator may do all that a viewer may. */
    enum Role {
        VIEWER,
        OPERATOR
    }

    /** What an operation's arguments say about its tenant. {@code key} is the one aggregate that it names, if any. */
    record Subject(Optional<String> tenant, Optional<String> aggregateId, Optional<AggregateKey> key) {

        static final Subject NONE = of(Optional.empty(), Optional.empty());

        static Subject of(Optional<String> tenant, Optional<String> aggregateId) {
            return new Subject(tenant, aggregateId, Optional.empty());
        }

        static Subject of(EventCriteria criteria) {
            return of(criteria.tenant(), criteria.aggregateId());
        }

        static Subject of(AggregateKey key) {
            return new Subject(Optional.empty(), Optional.of(key.id()), Optional.of(key));
        }
    }

    /** Runs work for a caller that has the role, in the subject's store. */
    <T> T run(Role role, Subject subject, Function<Operator, T> work);

    /** Runs an operator's work after which events may be due. */
    default <T> T change(Subject subject, Function<Operator, T> work) {
        return run(Role.OPERATOR, subject, work);
    }

    /** The access of a tool, which may do all that its database user may. */
    record Direct(Operator operator) implements Access {

        @Override
        public <T> T run(Role role, Subject subject, Function<Operator, T> work) {
            return work.apply(operator);
        }
    }
}
