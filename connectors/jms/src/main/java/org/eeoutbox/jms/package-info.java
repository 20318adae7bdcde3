/** The {@code outbox-jms} connector. Applications select it in their configuration and call none of these classes. */
@NullMarked
package org.eeoutbox.jms;

import org.jspecify.annotations.NullMarked;
