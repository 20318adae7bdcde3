/** What the bindings of SmallRye's connectors share. It reaches SmallRye by reflection only. */
@NullMarked
package org.eeoutbox.relay.smallrye;

import org.jspecify.annotations.NullMarked;
