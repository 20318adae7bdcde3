/** Tests that wait for their events with {@code ServerOutbox}. */
@NullMarked
package org.eeoutbox.tests.payara.awaiting;

import org.jspecify.annotations.NullMarked;
