/**
 * {@code rappel rehearse}: captures a cluster into a bundle, and runs a playbook and its rollback on a twin built from
 * that bundle.
 *
 * <p>Only {@link dev.rappel.cli.rehearse.BundleCapture} connects to production, and it runs no task of the user's. Every
 * playbook runs in a {@link dev.rappel.cli.session.Sandbox}.
 */
@NullMarked
package dev.rappel.cli.rehearse;

import org.jspecify.annotations.NullMarked;
