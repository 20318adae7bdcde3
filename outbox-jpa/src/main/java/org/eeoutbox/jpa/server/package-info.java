/** Access to the private state of application servers. The code for each server is in a subpackage named for it. */
@NullMarked
package org.eeoutbox.jpa.server;

import org.jspecify.annotations.NullMarked;
