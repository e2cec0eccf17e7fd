/** Modules that query the accounts, packages and services of a host. */
@NullMarked
package dev.rappel.modules.query;

import org.jspecify.annotations.NullMarked;
