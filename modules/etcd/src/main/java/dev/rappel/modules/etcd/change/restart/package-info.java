/** Stops, restarts and reboots a member, with the checks before and after. */
@NullMarked
package dev.rappel.modules.etcd.change.restart;

import org.jspecify.annotations.NullMarked;
