/**
 * The built-in scalar, aggregate and table functions. {@link io.riparium.sql.function.FunctionRegistry} is
 * the entry.
 *
 * <p>To add a function, declare it in the class of its category. Its signature is the text that users see,
 * and also drives type checking; see {@code Signature}. Then add test cases and a row in
 * resources/guide/sql-functions.md.
 */
package io.riparium.sql.function;
