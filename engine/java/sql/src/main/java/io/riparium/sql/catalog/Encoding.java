package io.riparium.sql.catalog;

import io.riparium.sql.format.FormatSpec;

/** How a source's records are serialized. The window is null unless the keys end with one. */
public record Encoding(FormatSpec key, FormatSpec value, KeyWindow window) {}
