/**
 * The control machine's JVM and account: threads, cryptography, local files and the user's directories.
 *
 * <p>Must not depend on modules, hosts or playbooks.
 */
@NullMarked
package dev.rappel.engine.platform;

import org.jspecify.annotations.NullMarked;
