package io.riparium.sql.function;

import java.util.List;
import java.util.Map;

/**
 * The categories of functions, the most used first. Each is loaded when a search first reaches it, and none
 * at start-up.
 */
enum Category {
    AGGREGATE, TABLE, CONDITIONAL, STRING, MATHEMATICAL, DATE_TIME, ARRAY, MAP, JSON, REGULAR_EXPRESSION,
    LAMBDA, BYTES, URL;

    private Declarations loaded;

    synchronized Map<String, List<Overload>> functions() {
        if (loaded == null) {
            Declarations functions =
                    new Declarations(this == DATE_TIME ? "DATE / TIME" : name().replace('_', ' '));
            switch (this) {
                case AGGREGATE -> AggregateFunctions.declare(functions);
                case TABLE -> TableFunctions.declare(functions);
                case CONDITIONAL -> ConditionalFunctions.declare(functions);
                case STRING -> StringFunctions.declare(functions);
                case MATHEMATICAL -> MathFunctions.declare(functions);
                case DATE_TIME -> TimeFunctions.declare(functions);
                case ARRAY -> ArrayFunctions.declare(functions);
                case MAP -> MapFunctions.declare(functions);
                case JSON -> JsonFunctions.declare(functions);
                case REGULAR_EXPRESSION -> RegexFunctions.declare(functions);
                case LAMBDA -> LambdaFunctions.declare(functions);
                case BYTES -> BytesFunctions.declare(functions);
                case URL -> UrlFunctions.declare(functions);
            }
            loaded = functions;
        }

        return loaded.byName();
    }
}
