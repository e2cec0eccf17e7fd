/**
 * A deterministic simulation of the real planner and runner on in-memory hosts.
 *
 * <p>A seed gives a {@code Scenario}: a playbook, an order of hosts and faults. Running it yields a {@code Trace} of
 * journal events and host operations. Every prefix of a trace is a state in which a kill can leave the journal and the
 * hosts; {@code Simulation} resumes from each of them and checks the invariants on the resulting traces.
 *
 * <p>Only {@code EngineAdapter} calls the planner and the runner. The invariants must not use the engine's ledger.
 *
 * <p>The hosts are three members of a guarded service, with a virtual clock. A scenario has up to two faults: a failing
 * task or undo step, a lost host, a manual edit, or a crash, also of a host that has finished. The playbook, its
 * {@code undo} and its {@code resume} after a failure each run once, and are then killed and resumed after every
 * journal line and step. Some are killed twice, and some are followed by a new run. Kill points with the same ledger and the same hosts share one resumed
 * run. {@code RareScenariosTest} keeps scenarios that few seeds generate. From seed 1,000,001, a change of leader
 * rewrites a configuration file, as in Redis.
 *
 * <p>The engine runs with one fork; {@code KillPoints} derives the states in which several hosts are in the middle of a
 * task. A resumed run must end as the run without the kill does, except where its new plan rightly differs: after a
 * crash or a manual edit, if the first run stopped at a change that its plan had not approved, if a roll that fails
 * takes its remaining hosts in another order, and if a handover has or may have reverted an edit. A finished command
 * runs again only if a handover has reverted its edit, or as the handler of work that had to be redone. Delegation,
 * {@code run_once}, secrets, Ansible's language and edits to the playbook are not simulated.
 *
 * <p>{@code WindowSimulation} gives the same scenarios hooks and a pace, kills or stops them, and resumes them across
 * their pause.
 *
 * <p>{@code HostCrashSimulation} crashes a host before or after any step of a playbook, its rollback or its
 * {@code undo}, with or without the engine. The host boots its member from the files on disk.
 *
 * <p>{@code ConcurrentRunsTest} interleaves two or three runs on one cluster step by step, with and without a login,
 * each limited to its own hosts. At any step a run may be killed, paused or disconnected, and an alarm raised or
 * cleared. Commands, stops and reboots may take effect minutes after they began, a change may have several acts, and a
 * member that is down may return. It checks that interruptions never overlap, that only {@code resume} kills a command,
 * and that no run or repair waits in vain.
 */
package dev.rappel.engine.simulation;
