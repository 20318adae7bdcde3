/**
 * The web console. Each {@code Query} and {@code OperatorAction} has a page and a JSON route, which share their parameters and
 * results. Applications call nothing here.
 */
@NullMarked
package org.eeoutbox.console;

import org.jspecify.annotations.NullMarked;
