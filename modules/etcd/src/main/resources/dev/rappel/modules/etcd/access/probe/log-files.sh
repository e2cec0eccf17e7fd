# shellcheck shell=sh
# Prints the last lines of the files that the etcd of unit $1 logs to instead of the journal: by log-outputs, by the
# unit's StandardOutput or StandardError, or by a redirection in its command or wrapper script.
tail_log_files() (
  set -f
  text=$(systemctl cat -- "$1" | grep -v '^ *[#;]')
  with_files() {
    printf '%s\n' "$text"
    for file in $(printf '%s\n' "$text" | grep -oE "$1" | grep -oE '/.*'); do
      [ ! -f "$file" ] || head -c 65536 -- "$file" | grep -Iv '^ *#'
    done
  }
  path='/[^ ,;"'\'']+'
  text=$(with_files "^(EnvironmentFile=-?|ExecStart=[-+!]*((/usr)?/bin/(ba)?sh +)?)$path")
  text=$(with_files "(config-file|ETCD_CONFIG_FILE)[= ]+[\"']?$path")
  # A relative name in log-outputs starts in the unit's directory.
  directory=$(systemctl show -p WorkingDirectory -- "$1" | sed 's/^[^=]*=[-!]*//')
  cd "${directory:-/}" || exit
  printf '%s\n' "$text" | tr '\n' '\t' |
    grep -oE "(log-outputs|ETCD_LOG_OUTPUTS)[=:[:space:]\"'[-]+[^][:space:]]+(, [^][:space:]]+)*|(=(append|file|truncate):|> *)$path" |
    sed -E 's/^(log-outputs|ETCD_LOG_OUTPUTS|=[a-z]+:|>)//' | tr -s "=:,;[ \t\"'" '\n' | sort -u | while read -r file; do
    [ ! -f "$file" ] || tail -n 50 -- "$file"
  done
) 2>/dev/null
