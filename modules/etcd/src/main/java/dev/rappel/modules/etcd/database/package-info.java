/** Reads etcd's database, in a snapshot or in a member's data directory. */
@NullMarked
package dev.rappel.modules.etcd.database;

import org.jspecify.annotations.NullMarked;
