/**
 * A deterministic simulation of the real planner and runner on in-memory hosts.
 *
 * <p>A seed gives a {@code Scenario}: a playbook, an order of hosts and faults. Running it yields a {@code Trace} of
 * journal events and host operations. Every prefix of a trace is a state in which a kill can leave the journal and the
 * hosts; {@code Simulation} resumes from each of them and checks the invariants on the resulting traces.
 *
 * <p>Only {@code EngineAdapter} calls the planner and the runner. The invariants must not use the engine's ledger.
 */
package dev.rappel.engine.simulation;
