package io.riparium.sql.runtime.query;

import io.riparium.sql.syntax.ParsedStatement;
import java.util.Map;

/** A SELECT or PRINT with its validated properties and its client. */
public record QueryRequest(ParsedStatement parsed, Map<String, String> properties, ResultSink sink) {}
