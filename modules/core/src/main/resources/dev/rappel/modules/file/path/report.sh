# shellcheck shell=sh
# Prints the finding $1 about the subject $2, on one line. See UndoInspection.
report() { printf 'rappel-undo %s %s\n' "$1" "$(printf %s "$2" | tr '\n\r' '??')"; }
