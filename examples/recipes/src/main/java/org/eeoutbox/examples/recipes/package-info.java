/** The code of docs/recipes.md. */
@NullMarked
package org.eeoutbox.examples.recipes;

import org.jspecify.annotations.NullMarked;
