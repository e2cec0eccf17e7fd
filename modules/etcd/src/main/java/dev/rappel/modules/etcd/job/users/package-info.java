/** The modules that manage and watch etcd's users and roles. Must not be used by the other etcd packages. */
@NullMarked
package dev.rappel.modules.etcd.job.users;

import org.jspecify.annotations.NullMarked;
