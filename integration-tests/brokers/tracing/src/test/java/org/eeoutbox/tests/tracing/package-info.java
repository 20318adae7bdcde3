/** One traced application, and a test for each way to trace it and each broker. */
@NullMarked
package org.eeoutbox.tests.tracing;

import org.jspecify.annotations.NullMarked;
