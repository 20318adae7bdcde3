package org.eeoutbox;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Metadata that is backed by maps. */
@NullMarked
record FixedMetadata(Map<String, String> attributes, Map<String, String> headers) implements EventMetadata {

    @Override
    public Optional<String> attribute(String name) {
        return Optional.ofNullable(attributes.get(name));
    }

    @Override
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** Without header values, which may be secrets. */
    @Override
    public String toString() {
        return "EventMetadata[id=" + attributes.get("id") + ", type=" + attributes.get("type") + "]";
    }
}
