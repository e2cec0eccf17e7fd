/**
 * {@code rappel rehearse}: captures a cluster into a bundle, and runs a playbook and its rollback on a twin built from
 * that bundle.
 *
 * <p>Only {@link dev.rappel.cli.rehearse.Production} connects to production, to capture it and to plan; it performs no
 * act there. Every playbook runs in a {@link dev.rappel.cli.session.Sandbox}. {@link dev.rappel.cli.rehearse.Verdict}
 * decides the result, and performs no I/O.
 *
 * <p>{@code ClusterCapture} reads production and {@code BundleCapture} writes it to a {@code Bundle}, from which
 * {@code TwinBuilder} builds the twin. {@code Rehearsal} runs the playbooks in a {@code Sandbox}, which opens
 * connections from the twin's own list of hosts instead of from variables. {@code Confinement} skips the tasks that
 * would need any other connection. A module that writes on the control machine must implement {@code LocalFileWriter}:
 * a rehearsal then redirects its output or skips it.
 *
 * <p>A new condition of the verdict needs a negative test in {@code VerdictTest}. {@code FirstBundleFormat} upgrades
 * bundles of format 1.
 */
@NullMarked
package dev.rappel.cli.rehearse;

import org.jspecify.annotations.NullMarked;
