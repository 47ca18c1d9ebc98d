/**
 * The syntax tree, and the lexer and recursive-descent parser that build it. Names and types are not checked
 * here.
 */
package io.riparium.sql.syntax;
