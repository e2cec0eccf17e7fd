/**
 * Verified downloads to the control machine: its proxies and CAs, and the cache.
 *
 * <p>Must not depend on any particular service or module.
 */
@NullMarked
package dev.rappel.modules.download;

import org.jspecify.annotations.NullMarked;
