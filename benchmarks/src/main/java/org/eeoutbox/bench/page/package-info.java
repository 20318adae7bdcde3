/** Renders the record into the manual. */
package org.eeoutbox.bench.page;
