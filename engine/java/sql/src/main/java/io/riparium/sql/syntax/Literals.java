package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Expression.Literal;
import io.riparium.sql.syntax.Token.Kind;
import io.riparium.sql.types.Decimals;
import io.riparium.sql.types.SqlType.Primitive;
import java.math.BigDecimal;
import java.math.BigInteger;

/** Parses literals and gives them their types. */
public final class Literals {
    private Literals() {}

    /** Consumes a literal, or returns null. */
    static Literal accept(Tokens tokens) {
        Position start = tokens.position();
        if (tokens.peek().kind() == Kind.STRING) {
            return new Literal(start, Primitive.STRING, tokens.next().value());
        }
        if (tokens.peek().is("TRUE") || tokens.peek().is("FALSE")) {
            return new Literal(start, Primitive.BOOLEAN, tokens.next().is("TRUE"));
        }
        if (tokens.accept("NULL")) {
            return new Literal(start, Primitive.NULL, null);
        }

        String sign = tokens.peek(1).kind() == Kind.NUMBER && tokens.accept("-") ? "-" : "";
        if (tokens.peek().kind() != Kind.NUMBER) {
            return null;
        }
        String text = sign + tokens.next().value();
        return number(tokens.since(start), text);
    }

    /** Returns the number that a string literal contains, or the literal itself if it is no number. */
    public static Literal unquotedNumber(Literal string) {
        String text = ((String) string.value()).strip();
        if (!text.matches("[-+]?(\\d++\\.?+\\d*+|\\.\\d++)([eE][-+]?\\d++)?")) {
            return string;
        }
        boolean beyondBigint = text.matches("[-+]?\\d{19," + Decimals.MAX_PRECISION + "}")
                && new BigInteger(text).bitLength() >= Long.SIZE;
        return number(string.position(), beyondBigint ? text + "." : text);
    }

    private static Literal number(Position position, String text) {
        if (text.length() > Decimals.MAX_PRECISION) {
            throw new SqlException(position,
                    "The number is longer than " + Decimals.MAX_PRECISION + " characters. Round it.");
        }

        if (text.contains("e") || text.contains("E")) {
            double value = Double.parseDouble(text);
            if (Double.isInfinite(value)) {
                throw new SqlException(position, "The number is too large for DOUBLE. Use at most 1.7E308.");
            }
            return new Literal(position, Primitive.DOUBLE, value);
        }

        BigDecimal value = new BigDecimal(text);
        if (text.contains(".")) {
            return new Literal(position, Decimals.typeOf(value), value);
        }

        int bits = value.unscaledValue().bitLength();
        if (bits >= Long.SIZE) {
            throw new SqlException(position,
                    "The number is too large for BIGINT. Add a decimal point to make it a DECIMAL.",
                    position.replacedBy(text + ".0"));
        }
        return bits < Integer.SIZE
                ? new Literal(position, Primitive.INTEGER, value.intValue())
                : new Literal(position, Primitive.BIGINT, value.longValue());
    }
}
