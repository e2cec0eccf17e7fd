/**
 * Decides when a member may be interrupted, and excludes other hosts and runs until it is back. Must not depend on task
 * execution, rollbacks or any specific service.
 *
 * <p>{@code Gate} lists the steps around an interruption. {@code Reservation} states the protocol that excludes other
 * runs, and {@code ClusterReservations} shares one among the hosts of a run. A {@code HostClaim} is a file in memory on
 * a host, which a dedicated process renews; its format ({@code claims.sh}) and the ID of a service's lease are shared by all
 * versions. {@code MemberHosts} finds the hosts to claim, and {@code ClaimSurvey} judges the other runs' claims for
 * both the plan and the run. {@code fence.sh} precedes each script of an interruption: it refuses to begin under a
 * lapsed claim, shows other runs that the script is running, and enforces its deadline. A silent run's claim also ends
 * if {@code ServiceMember.isClusterConfinedTo} finds all members on other machines; until then,
 * {@code AbandonedReservations} reports it in plans.
 *
 * <p>An act on a {@code DownMember} is a repair. {@code DownMemberCluster} identifies its cluster through a peer. A
 * repair's claims coexist with those of the run that holds the reservation, which reads the claims again after each
 * verdict. {@code ShutdownState} is the only test of whether a host is going down.
 *
 * <p>Terms. <i>claim</i>: a reservation's file on one host.
 */
@NullMarked
package dev.rappel.engine.run.guard;

import org.jspecify.annotations.NullMarked;
