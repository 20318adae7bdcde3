/** Decides what traces the application, and runs the outbox's work in the trace that it belongs to. Not API. */
@NullMarked
package org.eeoutbox.internal.trace;

import org.jspecify.annotations.NullMarked;
