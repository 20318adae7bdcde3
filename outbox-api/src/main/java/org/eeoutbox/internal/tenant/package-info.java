/** How a tenant travels with an event, and the stores of a deployment. Not API. */
@NullMarked
package org.eeoutbox.internal.tenant;

import org.jspecify.annotations.NullMarked;
