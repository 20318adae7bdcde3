/** Puts the quickstart under NullAway, so that its own pom needs no JSpecify. */
@NullMarked
package shop;

import org.jspecify.annotations.NullMarked;
