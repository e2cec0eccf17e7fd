/**
 * {@code rappel lab}: local hosts running real etcd, for rehearsing changes.
 *
 * <p>There is one class per subcommand. Each handles options and output, and delegates the work to
 * the lab module.
 */
@NullMarked
package dev.rappel.cli.lab;

import org.jspecify.annotations.NullMarked;
