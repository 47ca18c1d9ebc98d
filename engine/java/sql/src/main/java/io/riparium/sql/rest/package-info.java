/** The REST API that resources/guide/sql-rest.md describes. Each request runs on its own worker thread. */
package io.riparium.sql.rest;
