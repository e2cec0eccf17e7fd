/**
 * Downloads files to the control machine over HTTP, and reads {@code SHA256SUMS} files.
 *
 * <p>Must not depend on modules, hosts or playbooks.
 */
@NullMarked
package dev.rappel.engine.download;

import org.jspecify.annotations.NullMarked;
