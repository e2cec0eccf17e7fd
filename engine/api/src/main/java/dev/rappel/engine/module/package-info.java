/**
 * The API for modules and service guards. Plug-ins compile against this package; docs/extending.md is their contract.
 *
 * <p>A {@link dev.rappel.engine.module.ModuleSource} provides {@link dev.rappel.engine.module.Module}s, each declared
 * by a {@link dev.rappel.engine.module.ModuleSpec}. Their operations exchange only data, so that a plan can be saved
 * and a change can be journalled before it starts. A {@link dev.rappel.engine.module.ServiceGuard} decides whether a
 * cluster can spare a member. Both reach a host through {@link dev.rappel.engine.module.HostAccess}.
 *
 * <p>Must not depend on playbooks, inventories, expressions, templates, SSH or specific modules.
 */
@NullMarked
package dev.rappel.engine.module;

import org.jspecify.annotations.NullMarked;
