/** The read-only views: overview, timeline, search, and what has happened to an aggregate at each consumer. */
@NullMarked
package org.eeoutbox.jpa.operations.view;

import org.jspecify.annotations.NullMarked;
