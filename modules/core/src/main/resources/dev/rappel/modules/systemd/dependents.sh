# shellcheck shell=sh
# Finds the active units that are transitively stopped or restarted with a unit. The dependencies that propagate a stop
# are listed in systemd's unit-dependency-atom.c; before v249 in transaction.c, without PropagatesStopTo.
dep_newline='
'

# Sets dependent_lines to a line "UNIT DIRECTIVE" for each dependent of unit $1, dependent_names to a line "UNIT", and
# resolved_names to a line for each unit that $1 names. It starts one systemctl for each level of dependents.
find_dependents() {
  dependent_lines='' dependent_names='' resolved_names=''
  dep_seen=" $1 " dep_next=$1 dep_directives='' dep_id='' dep_level=0 dep_ifs=$IFS dep_options=$-
  set -f
  while [ -n "$dep_next" ]; do
    IFS=' '
    # shellcheck disable=SC2086 # several units
    dep_shown=$(systemctl show -p Id,ActiveState,RequiredBy,RequiredByOverridable,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- $dep_next)
    dep_next='' IFS=$dep_newline
    for dep_line in $dep_shown; do
      case $dep_line in
      Id=*)
        dep_id=${dep_line#*=}
        [ "$dep_level" != 0 ] || resolved_names=$resolved_names$dep_id$dep_newline
        ;;
      ActiveState=active | ActiveState=reloading | ActiveState=refreshing)
        [ "$dep_id" != "$1" ] || continue
        dep_directive=${dep_directives#*" $dep_id:"}
        dependent_lines="$dependent_lines$dep_id ${dep_directive%% *}$dep_newline"
        dependent_names=$dependent_names$dep_id$dep_newline
        ;;
      RequiredBy*=?*) queue_dependents Requires= ;;
      RequisiteOf=?*) queue_dependents Requisite= ;;
      BoundBy=?*) queue_dependents BindsTo= ;;
      ConsistsOf=?*) queue_dependents PartOf= ;;
      PropagatesStopTo=?*) queue_dependents StopPropagatedFrom= ;;
      esac
    done
    dep_level=$((dep_level + 1))
  done
  IFS=$dep_ifs
  case $dep_options in *f*) ;; *) set +f ;; esac
}

# Adds the new units of dep_line to the next level. $1 is the directive that creates their dependency.
queue_dependents() {
  IFS=' '
  for dep_unit in ${dep_line#*=}; do
    case $dep_seen in *" $dep_unit "*) continue ;; esac
    dep_seen="$dep_seen$dep_unit " dep_next="$dep_next $dep_unit" dep_directives="$dep_directives $dep_unit:$1 "
  done
}

dependents() { find_dependents "$1" && printf %s "$dependent_lines"; }

requiring() { find_dependents "$1" && printf %s "$dependent_names"; }
