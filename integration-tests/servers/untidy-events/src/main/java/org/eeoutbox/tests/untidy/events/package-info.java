/** What the shop shares with other services. */
@NullMarked
package org.eeoutbox.tests.untidy.events;

import org.jspecify.annotations.NullMarked;
