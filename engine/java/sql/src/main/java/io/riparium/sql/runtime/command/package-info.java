/** The command topic, from which all servers derive the same catalog. Source: decision 0096. */
package io.riparium.sql.runtime.command;
