/** A shop in the style of an application that existed before it got the outbox. */
@NullMarked
package org.eeoutbox.tests.existing;

import org.jspecify.annotations.NullMarked;
