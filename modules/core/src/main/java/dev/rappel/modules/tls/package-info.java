/**
 * Certificates, keys, and TLS over an existing connection.
 *
 * <p>Must not depend on any application protocol or service.
 */
@NullMarked
package dev.rappel.modules.tls;

import org.jspecify.annotations.NullMarked;
