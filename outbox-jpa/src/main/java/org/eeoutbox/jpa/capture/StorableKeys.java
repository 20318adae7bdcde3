package org.eeoutbox.jpa.capture;

import jakarta.persistence.EntityManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.eeoutbox.OutboxMessage;
import org.eeoutbox.OutboxMessageException;
import org.eeoutbox.jpa.capture.tenant.TransactionTenant;
import org.eeoutbox.jpa.dialect.Dialect;
import org.eeoutbox.jpa.provider.TransactionSql;
import org.eeoutbox.jpa.store.Texts;
import org.eeoutbox.jpa.wiring.stores.CurrentStore.Scope;
import org.jspecify.annotations.NullMarked;

/**
 * Rejects an aggregate id or a type in which the transaction's connection would replace characters, since two aggregates would
 * then become one. ASCII costs no statement.
 */
@NullMarked
record StorableKeys(UnaryOperator<Set<Integer>> replaced) {

    static void check(
            OutboxMessage message, Scope scope, EntityManager em, TransactionSynchronizationRegistry registry) {
        Set<Integer> characters = Texts.beyondAscii(message.aggregateType() + message.aggregateId() + message.type());
        if (characters.isEmpty()) {
            return;
        }
        Dialect dialect = scope.store().schema().dialect();
        StorableKeys keys = registry.getResource(StorableKeys.class) instanceof StorableKeys known
                ? known
                : new StorableKeys(dialect.replacedCharacters(() -> TransactionSql.late(em)));
        registry.putResource(StorableKeys.class, keys);
        Set<Integer> lacking = scope.tenant().isEmpty()
                ? keys.replaced().apply(characters)
                : TransactionTenant.of(registry)
                        .ownStatements(() -> keys.replaced().apply(characters));
        if (!lacking.isEmpty()) {
            // The message omits the id, which may be personal data.
            throw new OutboxMessageException("The aggregate id or the type of an event of type " + message.type()
                    + " has a character that the database connection lacks. The application's connections "
                    + dialect.encodingProblem(TransactionSql.late(em)).orElse("need the character set utf8mb4."));
        }
    }
}
