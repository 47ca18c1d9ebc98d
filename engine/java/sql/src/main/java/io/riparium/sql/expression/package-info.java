/** Checks the types of expressions and compiles them to closures. */
package io.riparium.sql.expression;
