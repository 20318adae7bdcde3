/**
 * Extension points for applications, and the types through which the modules of EE Outbox work together.
 *
 * <h2>Extension points</h2>
 *
 * <p>To use one, provide a CDI bean that implements it.
 *
 * <ul>
 *   <li>{@link org.eeoutbox.spi.PayloadSerializer} turns event objects into bytes.
 *   <li>{@link org.eeoutbox.spi.PayloadDeserializer} turns those bytes into the parameters of typed consumers.
 *   <li>{@link org.eeoutbox.spi.Upcaster} converts a payload of an older version before a consumer gets it.
 *   <li>{@link org.eeoutbox.spi.HeaderProvider} adds headers to every event.
 *   <li>{@link org.eeoutbox.spi.PayloadProtector} encrypts sensitive payloads; {@link org.eeoutbox.spi.AesGcmProtector} is
 *       the built-in implementation.
 *   <li>{@link org.eeoutbox.spi.FailureClassifier} decides whether the event or the channel caused a failed send.
 *   <li>{@link org.eeoutbox.spi.PublishedArchive} receives published events before retention deletes them.
 *   <li>{@link org.eeoutbox.spi.Tenants} names the tenant that fires an event, and runs its consumers as that tenant.
 * </ul>
 *
 * <p>A {@link org.eeoutbox.spi.PayloadFormat} serves some classes or channels only, and is registered as a service.
 *
 * <p>To support another broker, implement {@code BrokerBinding} of {@code org.eeoutbox.spi.broker}.
 *
 * <p>{@link org.eeoutbox.spi.OutboxStore} is the relay's view of the tables. Another implementation must pass the contract
 * test in {@code outbox-testing}.
 *
 * <h2>Module wiring</h2>
 *
 * <p>The other types connect capture, relay and inbox, or are helpers that they share. They stay compatible, but
 * applications need not call or implement them.
 *
 * <p>The rules of {@link org.eeoutbox} for nullness and thread-safety hold here too.
 */
package org.eeoutbox.spi;
