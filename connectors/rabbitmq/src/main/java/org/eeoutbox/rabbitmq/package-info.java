/** The Reactive Messaging connector {@code outbox-rabbitmq}. Applications configure it and call none of these classes. */
@NullMarked
package org.eeoutbox.rabbitmq;

import org.jspecify.annotations.NullMarked;
