/** For tests that run inside an application server, as with Arquillian. */
@NullMarked
package org.eeoutbox.testing.server;

import org.jspecify.annotations.NullMarked;
