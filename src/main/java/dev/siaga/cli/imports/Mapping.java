package dev.siaga.cli.imports;

import java.util.List;
import java.util.Map;

/**
 * An object of a YAML file. A field's value is a text, a list, another mapping, or null.
 *
 * @param line in which it begins
 * @param replaced a message for each field whose first value doesn't count
 */
record Mapping(int line, Map<String, Object> fields, List<String> replaced) {}
