/** A shop whose tenants share their tables. */
@NullMarked
package org.eeoutbox.examples.tenants;

import org.jspecify.annotations.NullMarked;
