/**
 * The program behind {@code bin/mutate}, which starts at {@link eeoutbox.mutate.MutateCommand}, and its agent.
 *
 * <p>The package is outside {@code org.eeoutbox} because its jar is on the class path of tests that scan that package.
 */
@NullMarked
package eeoutbox.mutate;

import org.jspecify.annotations.NullMarked;
