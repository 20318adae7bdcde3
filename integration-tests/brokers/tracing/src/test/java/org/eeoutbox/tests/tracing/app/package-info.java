/** The application that the tests deploy. */
@NullMarked
package org.eeoutbox.tests.tracing.app;

import org.jspecify.annotations.NullMarked;
