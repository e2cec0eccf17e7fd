/** Finds the Patroni processes of a host, their configuration and their PostgreSQL servers. Sends no requests. */
@NullMarked
package dev.rappel.modules.patroni.host;

import org.jspecify.annotations.NullMarked;
