/**
 * Service guards that are declared in YAML files, and the bundled files.
 *
 * <p>The Java code knows no particular service.
 *
 * <p>The engine knows guard files only through {@code GuardFileFormat}, which this package implements. Each YAML
 * document becomes a {@code FileGuard}: {@code ServerQuery} runs the probe, {@code ProbeParser} reads its output, and
 * {@code SparePolicy} decides without I/O.
 *
 * <p>A bundled guard also applies where nobody names it, as a {@code DetectingGuard}. It consists of a file in the
 * resource directory {@code bundled}, a line in {@code index.tsv}, a script {@code SERVICE.sh} that finds evidence of
 * peers without a login, and a subclass of {@code GuardScenario} that tests it on real servers. Its probe exits with 78
 * for a kind of cluster that it does not support. It runs as root on any process that matches, so it must not evaluate
 * what it reads from that process.
 */
@NullMarked
package dev.rappel.modules.guards;

import org.jspecify.annotations.NullMarked;
