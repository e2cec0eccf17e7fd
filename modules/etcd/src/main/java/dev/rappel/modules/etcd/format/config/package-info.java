/**
 * Parses a member's configuration (unit, drop-ins, EnvironmentFile, YAML file, wrapper), and
 * translates it to an adjacent minor version or changes its values, leaving the rest of each file
 * intact.
 *
 * <p>This package only transforms text. It must not depend on hosts, engine modules or clusters.
 */
@NullMarked
package dev.rappel.modules.etcd.format.config;

import org.jspecify.annotations.NullMarked;
