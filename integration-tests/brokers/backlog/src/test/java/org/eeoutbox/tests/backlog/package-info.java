/** One backlog scenario, and a subclass that runs it on each broker. */
@NullMarked
package org.eeoutbox.tests.backlog;

import org.jspecify.annotations.NullMarked;
