/**
 * The way out through MicroProfile Reactive Messaging: finds the channels, checks their configuration, gives each an
 * emitter, and reconnects it. Knows brokers only through {@link org.eeoutbox.spi.broker.BrokerBinding}.
 */
package org.eeoutbox.relay.channel;
