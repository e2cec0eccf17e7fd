/** Reads releases, and replaces a member's binaries or container image. */
@NullMarked
package dev.rappel.modules.etcd.change.binary;

import org.jspecify.annotations.NullMarked;
