/**
 * The scripts that find etcd on a host, and the facts that they report about what runs it.
 *
 * <p>{@link dev.rappel.modules.etcd.access.probe.ProbeScripts} has one query for each of three depths. They share one search
 * for processes ({@code processes.sh}) and one output format ({@code facts.sh}). A script decides only what to fetch
 * next, which saves round trips; Java decides what the facts mean. Each fact is documented where it is printed.
 */
@NullMarked
package dev.rappel.modules.etcd.access.probe;

import org.jspecify.annotations.NullMarked;
