/** Modules that manage files, directories and links on hosts. */
@NullMarked
package dev.rappel.modules.file;

import org.jspecify.annotations.NullMarked;
