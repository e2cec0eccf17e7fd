/**
 * etcd's minor versions, the unit of upgrades and downgrades.
 *
 * <p>Must not depend on hosts, configuration or clusters.
 */
@NullMarked
package dev.rappel.modules.etcd.format.version;

import org.jspecify.annotations.NullMarked;
