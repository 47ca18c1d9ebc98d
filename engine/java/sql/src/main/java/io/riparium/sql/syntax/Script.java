package io.riparium.sql.syntax;

import io.riparium.sql.syntax.Token.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a request into statements. They are parsed one by one, because each can define a variable or a type
 * for the next.
 */
public final class Script {
    private Script() {}

    /**
     * Accepts any text. Omits empty statements and the comments between statements. The last semicolon is
     * optional.
     */
    public static List<StatementText> split(String request) {
        List<StatementText> statements = new ArrayList<>();
        LineCounter lines = new LineCounter(new StatementText(request, 1, 1));
        Lexer lexer = new Lexer(request);

        while (lexer.next() != Kind.END) {
            int start = lexer.start();
            int end = lexer.end();
            while (request.charAt(lexer.start()) != ';' && lexer.next() != Kind.END) {
                end = lexer.end();
            }

            if (request.charAt(start) != ';') {
                Position position = lines.position(start, end);
                statements.add(new StatementText(position.text(), position.line(), position.column()));
            }
        }
        return statements;
    }
}
