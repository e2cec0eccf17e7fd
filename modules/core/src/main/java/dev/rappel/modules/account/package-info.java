/** Modules that manage a host's users and groups through shadow-utils. */
@NullMarked
package dev.rappel.modules.account;

import org.jspecify.annotations.NullMarked;
