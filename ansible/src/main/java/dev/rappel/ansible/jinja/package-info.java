/** A Jinja interpreter that follows ansible-core 2.19 and refuses what it does not implement. */
@NullMarked
package dev.rappel.ansible.jinja;

import org.jspecify.annotations.NullMarked;
