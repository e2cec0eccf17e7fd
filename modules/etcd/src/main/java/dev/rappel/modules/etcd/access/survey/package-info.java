/**
 * Queries a cluster through its hosts: which member runs where, and what its problems are.
 *
 * <p>{@link dev.rappel.modules.etcd.access.survey.Etcd} is the way in. Members are queried in parallel. This package is
 * read-only, and knows nothing of a task but its connection settings.
 */
@NullMarked
package dev.rappel.modules.etcd.access.survey;

import org.jspecify.annotations.NullMarked;
