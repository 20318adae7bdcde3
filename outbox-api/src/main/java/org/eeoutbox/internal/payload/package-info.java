/** Payload formats, and the failures of reading a payload. Not API. */
@NullMarked
package org.eeoutbox.internal.payload;

import org.jspecify.annotations.NullMarked;
