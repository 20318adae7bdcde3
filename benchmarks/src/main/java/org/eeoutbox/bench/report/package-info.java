/** The comparison's results, their record and the check against it. */
package org.eeoutbox.bench.report;
