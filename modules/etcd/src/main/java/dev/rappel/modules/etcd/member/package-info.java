/**
 * The layer that reads one member on its host: what runs it, its files and data, and whether it will start again.
 */
@NullMarked
package dev.rappel.modules.etcd.member;

import org.jspecify.annotations.NullMarked;
