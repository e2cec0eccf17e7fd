/**
 * HTTP and Netty connections tunneled through a host.
 *
 * <p>Must not depend on any particular service or module.
 */
@NullMarked
package dev.rappel.modules.net;

import org.jspecify.annotations.NullMarked;
