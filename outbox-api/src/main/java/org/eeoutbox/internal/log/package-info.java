/** Logging, and the causes of failures. Not API. */
@NullMarked
package org.eeoutbox.internal.log;

import org.jspecify.annotations.NullMarked;
