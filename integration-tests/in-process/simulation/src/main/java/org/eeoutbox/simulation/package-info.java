/** Drives the real delivery code through seeded random histories. */
@NullMarked
package org.eeoutbox.simulation;

import org.jspecify.annotations.NullMarked;
