/** The extension point for message brokers. Start at {@link org.eeoutbox.spi.broker.BrokerBinding}. */
@NullMarked
package org.eeoutbox.spi.broker;

import org.jspecify.annotations.NullMarked;
