/** Code that the modules of EE Outbox share. Not API: anything here may change in any release. */
@NullMarked
package org.eeoutbox.internal;

import org.jspecify.annotations.NullMarked;
