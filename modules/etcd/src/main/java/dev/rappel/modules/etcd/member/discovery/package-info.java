/**
 * Discovers a member on its host, and controls it through its supervisor.
 *
 * <p>{@code MemberDiscovery} discovers a host's member in one round trip, however it is run. Modules change a member
 * only through its {@code Supervisor}: {@code SystemdUnit} for a unit, {@code StaticPod} for a kubelet,
 * {@code ContainerUnit} and {@code StandaloneContainer} for Docker and Podman. Supporting another way to run etcd takes
 * three things: detection in {@code deployment.sh} with a {@code Deployment},
 * a {@code Supervisor}, and a {@code VersionReplacement} that installs
 * another version.
 *
 * <p>A member in a container has two descriptions. {@code EtcdContainer} is the one that runs, as {@code containers.sh}
 * finds and inspects it. {@code ContainerDefinition} is the one that the next start creates, parsed from the unit, its
 * script ({@code WrapperScript}) or its Quadlet file. {@code ContainerDataCheck} compares their mounts.
 * {@code ImageEdit} accepts an edit only if parsing the result shows the new image and no other change.
 *
 * <p>The etcd modules build the undo steps of a file with {@code FileRevert}.
 */
@NullMarked
package dev.rappel.modules.etcd.member.discovery;

import org.jspecify.annotations.NullMarked;
