/** The application that the tests deploy. */
@NullMarked
package org.eeoutbox.tests.backlog.app;

import org.jspecify.annotations.NullMarked;
