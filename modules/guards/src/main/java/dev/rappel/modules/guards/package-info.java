/**
 * Service guards that are declared in YAML files, and the bundled files.
 *
 * <p>The Java code knows no particular service.
 *
 * <p>The engine knows guard files only through {@code GuardFileFormat}, which this package implements. Each YAML
 * document becomes a {@code FileGuard}: {@code ServerQuery} runs the probe, {@code ProbeParser} reads its output, and
 * {@code SparePolicy} decides without I/O.
 *
 * <p>A bundled guard is a file in the resource directory {@code bundled}, a line in its {@code index.txt}, and a
 * subclass of {@code GuardScenario} that tests it on real servers.
 */
@NullMarked
package dev.rappel.modules.guards;

import org.jspecify.annotations.NullMarked;
