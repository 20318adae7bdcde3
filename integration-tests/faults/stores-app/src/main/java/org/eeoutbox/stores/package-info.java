/** An application whose tenants {@code t1}, {@code t2} and so on have a database each. */
@NullMarked
package org.eeoutbox.stores;

import org.jspecify.annotations.NullMarked;
