/**
 * What operators do with events, by plain JDBC: the bean for applications, and the same without a server.
 *
 * <p>A bean gets its {@code Operator} from {@code StoreAccess}, which checks the role and chooses the store. outboxctl gets one
 * from {@code OperationsDatabase}, which checks no role. An {@code Operator} runs each piece of work in a local transaction.
 *
 * <p>The packages {@code view}, {@code change} and {@code erase} do not know each other. The console and outboxctl share their
 * filters and the lookup of an event, in outbox-api's {@code internal.operations}. Each has its own JSON, and both are released.
 */
package org.eeoutbox.jpa.operations;
