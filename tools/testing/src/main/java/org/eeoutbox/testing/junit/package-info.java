/** Tests an application with its outbox, without a server or broker. Start at {@link org.eeoutbox.testing.junit.OutboxTest}. */
@NullMarked
package org.eeoutbox.testing.junit;

import org.jspecify.annotations.NullMarked;
