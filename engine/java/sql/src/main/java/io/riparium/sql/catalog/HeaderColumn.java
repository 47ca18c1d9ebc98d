package io.riparium.sql.catalog;

import io.riparium.sql.types.Column;

/** A column with the value of the last header that has this key, or with all headers if the key is null. */
public record HeaderColumn(Column column, String key) {}
