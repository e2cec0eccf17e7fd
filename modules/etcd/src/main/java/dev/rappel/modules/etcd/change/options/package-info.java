/** Sets a member's options, and translates its configuration for another minor version. */
@NullMarked
package dev.rappel.modules.etcd.change.options;

import org.jspecify.annotations.NullMarked;
