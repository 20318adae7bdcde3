/** Samples to copy. They import nothing that a user's project lacks. */
@NullMarked
package org.eeoutbox.examples.migrations;

import org.jspecify.annotations.NullMarked;
