/**
 * Decides whether a client can connect to a member, now or after a change of TLS, addresses, users or versions.
 *
 * <p>{@code ClientRules} has etcd's rules, and {@code ClientCheck} applies them to a change. A change only describes
 * what its members will offer.
 */
@NullMarked
package dev.rappel.modules.etcd.cluster.clients;

import org.jspecify.annotations.NullMarked;
