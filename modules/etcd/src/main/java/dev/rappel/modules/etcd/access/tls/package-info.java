/** Reads the TLS files of a member from its host. */
@NullMarked
package dev.rappel.modules.etcd.access.tls;

import org.jspecify.annotations.NullMarked;
