/** Describes the file systems above a member's directories, and finds what could hide or lose its data. Changes nothing. */
@NullMarked
package dev.rappel.modules.etcd.member.mount;

import org.jspecify.annotations.NullMarked;
