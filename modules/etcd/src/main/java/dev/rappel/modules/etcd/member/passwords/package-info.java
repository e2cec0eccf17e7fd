/**
 * Keeps members from accepting an empty password. etcd 3.4 stores one whenever it applies a log entry in which 3.5 has
 * set a password. Must not depend on the modules that use it.
 */
@NullMarked
package dev.rappel.modules.etcd.member.passwords;

import org.jspecify.annotations.NullMarked;
