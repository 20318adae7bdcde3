/** Hands the effective attributes of channels to Reactive Messaging. */
@NullMarked
package org.eeoutbox.relay.messaging;

import org.jspecify.annotations.NullMarked;
