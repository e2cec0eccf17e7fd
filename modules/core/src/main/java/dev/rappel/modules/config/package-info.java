/** Building blocks for modules that edit a few configuration files and run commands. It knows no module. */
@NullMarked
package dev.rappel.modules.config;

import org.jspecify.annotations.NullMarked;
