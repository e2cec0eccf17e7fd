/**
 * The API for task modules: their declaration, and the four operations with which the engine plans
 * and runs them.
 *
 * <p>A {@link dev.rappel.engine.module.ModuleSpec} declares a module's name, arguments, results and
 * facts, which is enough to validate playbooks. A {@link dev.rappel.engine.module.Module}
 * implements it: observe, diff, act and undo. The operations exchange only data, so that a plan can
 * be saved, a change can be journalled before it starts, and a module can be written in a language
 * other than Java.
 *
 * <p>Files are identified by content, so this package also computes and caches the SHA-256 of local
 * and remote files.
 *
 * <p>Must not depend on playbooks, inventories, expressions, templates, SSH or specific modules.
 */
@NullMarked
package dev.rappel.engine.module;

import org.jspecify.annotations.NullMarked;
