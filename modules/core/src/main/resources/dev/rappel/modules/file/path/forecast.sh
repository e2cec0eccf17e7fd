# shellcheck shell=sh
# Prints the forecast $1 about the subject $2, with the value $3. See UndoForecast.
forecast() {
  case $2$3 in *[[:cntrl:]]*) return ;; esac
  printf 'rappel-forecast %s %s\t%s\n' "$1" "$2" "$3"
}
