/** What the shop shares with other services. */
@NullMarked
package org.eeoutbox.tests.existing.events;

import org.jspecify.annotations.NullMarked;
