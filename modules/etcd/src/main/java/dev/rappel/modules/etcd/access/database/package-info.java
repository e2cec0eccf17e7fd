/** Reads etcd's database, in a snapshot or in a member's data directory, and its write-ahead log. */
@NullMarked
package dev.rappel.modules.etcd.access.database;

import org.jspecify.annotations.NullMarked;
