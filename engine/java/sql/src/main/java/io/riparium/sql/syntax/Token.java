package io.riparium.sql.syntax;

/** A token. The value of a word is in upper case, and that of quoted text has no quotes. */
record Token(Kind kind, String value, Position position) {
    /** An UNTERMINATED token is a quote or a block comment that reaches the end of the text. */
    enum Kind {
        WORD, QUOTED_NAME, STRING, NUMBER, SYMBOL, VARIABLE, UNTERMINATED, END
    }

    /** Returns the value if this can be a keyword or a symbol, and otherwise an empty string. */
    String keyword() {
        return kind == Kind.WORD || kind == Kind.SYMBOL ? value : "";
    }

    boolean is(String keyword) {
        return keyword().equals(keyword);
    }

    boolean isName() {
        return kind == Kind.QUOTED_NAME || (kind == Kind.WORD && !Keywords.RESERVED.contains(value));
    }
}
