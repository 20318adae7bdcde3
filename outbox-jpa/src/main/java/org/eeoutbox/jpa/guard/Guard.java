package org.eeoutbox.jpa.guard;

import java.util.List;

/**
 * The guards that reach a server's or a library's private names by reflection. A name is a class, and after a {@code #} the
 * fields and methods that it must declare or inherit; {@code |} separates alternatives. A class may be visible only to one that is
 * named before it.
 */
enum Guard {
    PAYARA_ENLISTMENT(
            Component.DATA_SOURCE,
            Condition.GLASSFISH_OR_PAYARA,
            "A consumer's plain JDBC statements may commit by themselves, and be repeated on a retry. Write through the"
                    + " EntityManager, or make the consumer an EJB.",
            "org.glassfish.internal.api.Globals#get",
            "org.glassfish.api.invocation.InvocationManager#getCurrentInvocation",
            "org.glassfish.api.invocation.ComponentInvocation#getTransaction,setTransaction,getResourceHandler",
            "com.sun.enterprise.transaction.api.JavaEETransactionManager"),
    PAYARA_DATA_SOURCES(
            Component.DATA_SOURCE,
            Condition.GLASSFISH_OR_PAYARA.and(Condition.isOf("com.sun.gjc.")),
            "A consumer's transaction may fail if it reads from a second non-XA data source. Make that an XA data source.",
            "org.glassfish.api.invocation.ComponentInvocation#getInstance,instance,setResourceHandler",
            "org.glassfish.api.invocation.ResourceHandler#getResourceList",
            "com.sun.enterprise.transaction.api.JavaEETransactionManager#getExistingResourceList,getResourceList",
            "com.sun.enterprise.transaction.api.JavaEETransaction#getNonXAResource,getAllParticipatingPools,getResources,"
                    + "setResources,isLocalTx",
            "com.sun.enterprise.resource.ResourceHandle#supportsXA,getUserConnection,getName,getResourceSpec,"
                    + "getResourceState,getListener,setEnlistmentSuspended,setConnectionErrorOccurred",
            "com.sun.enterprise.resource.ResourceSpec#getPoolInfo",
            "com.sun.enterprise.resource.ResourceState#isBusy",
            "com.sun.enterprise.resource.pool.PoolManager#getPool",
            "com.sun.enterprise.resource.pool.ResourcePool#transactionCompleted",
            "com.sun.enterprise.connectors.ConnectionManagerImpl#poolInfo",
            "com.sun.gjc.spi.ManagedConnectionImpl#actualConnection,statementCaching",
            "com.sun.gjc.spi.base.AbstractDataSource#mcf|managedConnectionFactoryImpl,cm|connectionManager",
            "com.sun.gjc.spi.base.ConnectionHolder#associateConnection"),
    PAYARA_CLASS_LOADING(
            Component.DATA_SOURCE,
            Condition.GLASSFISH_OR_PAYARA.and(Condition.sees("fish.payara.cluster.Clustered")),
            "The relay and the consumers may fail with 'zip file closed' just after the start. Restart the application"
                    + " if they do.",
            "org.glassfish.web.loader.WebappClassLoader#resources",
            "org.apache.naming.resources.ProxyDirContext#getDirContext",
            "org.apache.naming.resources.FileDirContext#setDocBase,setAllowLinking,setCaseSensitive"),
    PAYARA_UNDEPLOYMENT(
            Component.DATA_SOURCE,
            Condition.GLASSFISH_OR_PAYARA,
            "Each redeployment may leak the application's classes. Restart the server instead of redeploying.",
            "org.glassfish.api.invocation.ComponentInvocation#getInstance",
            "com.sun.enterprise.transaction.api.JavaEETransactionManager#componentDestroyed"),
    PAYARA_TRANSACTIONS(
            Component.TRANSACTIONS,
            Condition.GLASSFISH_OR_PAYARA,
            Advice.COMMIT_PROOF,
            "com.sun.enterprise.transaction.JavaEETransactionImpl#resourceTable",
            "com.sun.enterprise.resource.ResourceHandle#getResource"),
    WILDFLY_TRANSACTIONS(
            Component.TRANSACTIONS,
            Condition.WILDFLY,
            Advice.COMMIT_PROOF,
            "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple#getTransaction,_txLocalResources"),
    WILDFLY_POOL(
            Component.DATA_SOURCE,
            Condition.WILDFLY.and(Condition.isOf("org.jboss.")),
            Advice.COMMIT_PROOF,
            "org.jboss.jca.core.api.connectionmanager.listener.ConnectionListener#getManagedConnection"),
    LIBERTY_TRANSACTIONS(
            Component.TRANSACTIONS,
            Condition.LIBERTY,
            Advice.COMMIT_PROOF,
            "com.ibm.tx.jta.impl.TransactionImpl#_resources",
            "com.ibm.tx.jta.impl.RegisteredResources#_resourceObjects"),
    LIBERTY_POOL(
            Component.DATA_SOURCE,
            Condition.LIBERTY.and(Condition.isOf("com.ibm.ws.")),
            Advice.COMMIT_PROOF,
            "com.ibm.ws.jca.cm.ConnectorService",
            "com.ibm.ws.j2c.TranWrapper",
            "com.ibm.ejs.j2c.LocalTransactionWrapper#getMcWrapper",
            "com.ibm.ejs.j2c.XATransactionWrapper#getMcWrapper",
            "com.ibm.ws.j2c.MCWrapper#getManagedConnectionWithoutStateCheck"),
    WELD_OBSERVERS(
            Component.CDI,
            Condition.GLASSFISH_OR_PAYARA.or(Condition.WILDFLY).or(Condition.LIBERTY),
            "A transaction may commit although the event of a BEFORE_COMPLETION observer was rejected. Fire events"
                    + " from ordinary methods and observers.",
            "org.jboss.weld.module.jta.DeferredEventNotification"),
    HIBERNATE_BATCHES(
            Component.PROVIDER,
            Condition.sees("org.hibernate.Session"),
            Advice.BATCHES,
            "org.hibernate.internal.SessionImpl#getActionQueue",
            "org.hibernate.engine.spi.ActionQueue#hasBeforeTransactionActions"),
    HIBERNATE_TENANTS(
            Component.PROVIDER,
            Condition.sees("org.hibernate.Session"),
            Advice.TENANTS,
            "org.hibernate.internal.SessionImpl#getFactory,getTenantIdentifier,getStatistics,addEventListeners",
            "org.hibernate.internal.SessionFactoryImpl#getCurrentTenantIdentifierResolver",
            "org.hibernate.context.spi.CurrentTenantIdentifierResolver#resolveCurrentTenantIdentifier,isRoot",
            "org.hibernate.stat.SessionStatistics#getEntityCount",
            "org.hibernate.SessionEventListener#jdbcConnectionAcquisitionStart,jdbcPrepareStatementStart,cacheGetStart"),
    ECLIPSELINK_BATCHES(
            Component.PROVIDER,
            Condition.sees("org.eclipse.persistence.jpa.JpaEntityManager"),
            Advice.BATCHES,
            "org.eclipse.persistence.internal.jpa.EntityManagerImpl#getUnitOfWork",
            "org.eclipse.persistence.internal.sessions.RepeatableWriteUnitOfWork#getParent,shouldPropagateChanges,"
                    + "setFlushClearCache,classesToBeInvalidated,getIdentityMapAccessor,getOptimisticReadLockObjects,"
                    + "getCloneToOriginals",
            "org.eclipse.persistence.sessions.IdentityMapAccessor#getFromIdentityMap"),
    ECLIPSELINK_TENANTS(
            Component.PROVIDER,
            Condition.sees("org.eclipse.persistence.jpa.JpaEntityManager"),
            Advice.TENANTS,
            "org.eclipse.persistence.internal.jpa.EntityManagerImpl#getAbstractSession,hasActivePersistenceContext,"
                    + "getUnitOfWork",
            "org.eclipse.persistence.internal.sessions.UnitOfWorkImpl#getProperty,getCloneMapping,getEventManager",
            "org.eclipse.persistence.sessions.server.ServerSession#getMultitenantContextProperties,isServerSession,"
                    + "acquireClientSession",
            "org.eclipse.persistence.sessions.SessionEventListener#preExecuteQuery"),
    SMALLRYE_REBALANCES(
            Component.SMALLRYE_KAFKA,
            Condition.ALWAYS,
            "After a rebalance, two nodes may process a partition's events at once. Use the connector outbox-kafka.",
            "io.smallrye.reactive.messaging.kafka.KafkaConnector",
            "io.smallrye.reactive.messaging.kafka.KafkaConsumerRebalanceListener",
            "io.smallrye.reactive.messaging.kafka.api.IncomingKafkaRecordMetadata#getTopic,getPartition"),
    KAFKA_LOGINS(
            Component.APPLICATION,
            Condition.sees("org.apache.kafka.clients.producer.Producer"),
            "A SCRAM or OAuth login may fail after a redeployment, or in a second application. Restart the server"
                    + " instead of redeploying.",
            "org.apache.kafka.common.security.scram.internals.ScramSaslClient$ScramSaslClientFactory",
            "org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient$OAuthBearerSaslClientFactory");

    private static final class Advice {
        static final String COMMIT_PROOF = "A consumer without @Idempotent that catches an SQL error may lose its"
                + " writes unnoticed. Add @Idempotent, or let such errors propagate.";
        static final String BATCHES = "Consumers with a batch-size get their events singly.";
        static final String TENANTS = "With tenants, a change of tenant within a transaction may go unnoticed. Begin"
                + " each transaction inside Tenants.runAs().";
    }

    final Component component;

    @SuppressWarnings("ImmutableEnumChecker") // Stateless.
    final Condition condition;

    final String advice;

    @SuppressWarnings("ImmutableEnumChecker") // An immutable list.
    final List<String> names;

    Guard(Component component, Condition condition, String advice, String... names) {
        this.component = component;
        this.condition = condition;
        this.advice = advice;
        this.names = List.of(names);
    }
}
