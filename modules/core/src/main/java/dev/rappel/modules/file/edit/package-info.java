/** The {@code lineinfile} and {@code blockinfile} modules. */
@NullMarked
package dev.rappel.modules.file.edit;

import org.jspecify.annotations.NullMarked;
