/** SQL types and their values, with the rules for widening, casts and comparison. */
package io.riparium.sql.types;
