package org.eeoutbox.cli;

import org.eeoutbox.internal.log.Release;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.IVersionProvider;

/** What {@code --version} prints. */
@NullMarked
final class Version implements IVersionProvider {

    @Override
    public String[] getVersion() {
        return new String[] {"outboxctl " + Release.name()};
    }
}
