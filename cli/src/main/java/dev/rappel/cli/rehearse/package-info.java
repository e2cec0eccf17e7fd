/**
 * {@code rappel rehearse}: captures a cluster into a bundle, and runs a playbook and its rollback on a twin built from
 * that bundle.
 *
 * <p>Only {@link dev.rappel.cli.rehearse.Production} connects to production, to capture it and to plan; it performs no
 * act there. Every playbook runs in a {@link dev.rappel.cli.session.Sandbox}. {@link dev.rappel.cli.rehearse.Verdict}
 * decides the result, and performs no I/O.
 */
@NullMarked
package dev.rappel.cli.rehearse;

import org.jspecify.annotations.NullMarked;
