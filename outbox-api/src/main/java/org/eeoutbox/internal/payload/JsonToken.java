package org.eeoutbox.internal.payload;

import jakarta.json.stream.JsonParser.Event;

/**
 * A JSON value, or a map's key, without the content of an array or an object.
 *
 * @param kind a key counts as a string
 * @param text a string, or the literal of a number or a boolean; otherwise empty
 * @param size the number of an array's elements
 */
public record JsonToken(Event kind, String text, int size) {}
