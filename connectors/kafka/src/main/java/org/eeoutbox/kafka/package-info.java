/** The Reactive Messaging connector {@code outbox-kafka}. Applications configure it and call none of these classes. */
@NullMarked
package org.eeoutbox.kafka;

import org.jspecify.annotations.NullMarked;
