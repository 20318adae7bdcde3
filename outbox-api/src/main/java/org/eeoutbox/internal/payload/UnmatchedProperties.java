package org.eeoutbox.internal.payload;

import java.util.List;

/**
 * How a JSON object differs from the class that it is read as. After a rename, neither list is empty.
 *
 * @param owner the consumer's class, or one of its parts
 * @param missing the JSON names of the class that the object lacks
 * @param unknown the object's names that the class lacks; they are the producer's text
 */
public record UnmatchedProperties(Class<?> owner, List<String> missing, List<String> unknown) {}
