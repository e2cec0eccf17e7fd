/**
 * Queries a cluster through its hosts: which member runs where, and what its problems are.
 *
 * <p>Members are queried in parallel. This package is read-only and must not depend on tasks or
 * their arguments.
 */
@NullMarked
package dev.rappel.modules.etcd.access.survey;

import org.jspecify.annotations.NullMarked;
