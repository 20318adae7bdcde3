/** What all measured applications do in the same way. */
package org.eeoutbox.bench.kit;
