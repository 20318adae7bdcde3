/** The application that every server runs. */
@NullMarked
package org.eeoutbox.tests.servers.bank;

import org.jspecify.annotations.NullMarked;
