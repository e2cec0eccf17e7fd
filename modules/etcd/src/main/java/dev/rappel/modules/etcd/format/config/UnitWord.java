package dev.rappel.modules.etcd.format.config;

/**
 * An argument of a command line, or an assignment in an {@code Environment=} line.
 *
 * @param value the text without quotes and escapes; specifiers such as {@code %H} and variables are
 *     not expanded
 * @param start the start offset in the file
 * @param end the end offset
 * @param bare whether it is written without quotes or escapes
 */
record UnitWord(String value, int start, int end, boolean bare) {}
