/**
 * Keeps the Kubernetes API available while its hosts are changed.
 *
 * <p>Must not depend on the etcd modules.
 */
@NullMarked
package dev.rappel.modules.kubernetes;

import org.jspecify.annotations.NullMarked;
