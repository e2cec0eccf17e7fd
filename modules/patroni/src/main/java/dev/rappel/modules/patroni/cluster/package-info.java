/** Reads and changes a cluster through Patroni's REST API. Must not depend on the guard or the task modules. */
@NullMarked
package dev.rappel.modules.patroni.cluster;

import org.jspecify.annotations.NullMarked;
