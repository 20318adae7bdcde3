/** What nodes report about themselves for the status. Not for use by applications. */
@NullMarked
package org.eeoutbox.internal.report;

import org.jspecify.annotations.NullMarked;
