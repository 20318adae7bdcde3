/** An application whose events are generated classes. Its consumers record what they get in the table {@code effect}. */
@NullMarked
package org.eeoutbox.tests.formats;

import org.jspecify.annotations.NullMarked;
