/**
 * A gRPC client for one etcd member, tunnelled through the connection to its host.
 *
 * <p>No local port is opened, every call has a deadline, and every failure names the member, the
 * request and the cause. Calls and fields that the generated stubs lack (Downgrade, AuthStatus,
 * newer Status fields) are encoded manually.
 *
 * <p>Rappel uses only jetcd's generated messages and gRPC stubs, over its own channel through the SSH connection.
 * jetcd's client is not used, and Vert.x is excluded from the build.
 *
 * <p>Must not depend on clusters, inventories or tasks.
 */
@NullMarked
package dev.rappel.modules.etcd.access.rpc;

import org.jspecify.annotations.NullMarked;
