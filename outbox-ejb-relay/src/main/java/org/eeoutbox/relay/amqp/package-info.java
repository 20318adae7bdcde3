/** The binding for AMQP 1.0 brokers. */
@NullMarked
package org.eeoutbox.relay.amqp;

import org.jspecify.annotations.NullMarked;
