/** The code of docs/topics/recipes.md. */
@NullMarked
package org.eeoutbox.examples.recipes;

import org.jspecify.annotations.NullMarked;
