/** Reads and validates settings. Not API. */
@NullMarked
package org.eeoutbox.internal.config;

import org.jspecify.annotations.NullMarked;
