/**
 * Decides whether a member will start again, as itself and with its data.
 *
 * <p>{@code StartCheck} is the only list of these checks, and {@code StartChecks} runs it. A caller describes a
 * {@code MemberStart} and selects no checks. {@code StartForecast} derives that description from the changes that are
 * still to come. The checks judge the binary, options and data that will meet, and must not depend on which module
 * starts the member. They change nothing.
 */
@NullMarked
package dev.rappel.modules.etcd.member.start;

import org.jspecify.annotations.NullMarked;
