/**
 * The task modules, both generic and etcd-specific. The engine finds them through {@link
 * java.util.ServiceLoader}.
 *
 * <p>Modules must not depend on the engine's planning, rollout or SSH code, only on its {@code
 * module} package and that package's dependencies.
 */
@NullMarked
package dev.rappel.modules;

import org.jspecify.annotations.NullMarked;
