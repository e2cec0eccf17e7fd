/** The edits of {@code lineinfile}, {@code blockinfile} and {@code replace}, and the native modules for them. */
@NullMarked
package dev.rappel.modules.file.edit;

import org.jspecify.annotations.NullMarked;
