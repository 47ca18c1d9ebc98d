package io.riparium.sql.function;

import java.time.ZoneId;
import java.util.function.UnaryOperator;

/**
 * Types of parameters that are a STRING in SQL, and that a function receives parsed. A literal is checked
 * with the statement.
 */
enum ParsedString {
    REGEX, PATTERN, ZONE, UNIT, JSONPATH, ENCODING;

    private static final int MAX_LENGTH = 4096;

    private record Parsed(String text, Object value) {}

    /** Returns null for the name of any other type. */
    static ParsedString named(String name) {
        for (ParsedString type : values()) {
            if (type.name().equals(name)) {
                return type;
            }
        }
        return null;
    }

    /** Returns a parser that remembers its last input, which is nearly always a constant. Any thread. */
    UnaryOperator<Object> parser() {
        return new UnaryOperator<>() {
            private volatile Parsed last;

            @Override
            public Object apply(Object text) {
                Parsed parsed = last;
                if (parsed == null || !parsed.text().equals(text)) {
                    parsed = new Parsed((String) text, parse((String) text));
                    last = parsed;
                }
                return parsed.value();
            }
        };
    }

    private Object parse(String text) {
        if (text.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(
                    "The " + this + " is longer than " + MAX_LENGTH + " characters.");
        }
        return switch (this) {
            case REGEX -> new BoundedRegex(text);
            case PATTERN -> new TimePattern(text);
            case ZONE -> ZoneId.of(text, ZoneId.SHORT_IDS);
            case UNIT -> TimeFunctions.unit(text);
            case JSONPATH -> new JsonPath(text);
            case ENCODING -> TextEncoding.named(text);
        };
    }
}
