package dev.rappel.modules.systemd;

import dev.rappel.engine.module.ShellResource;
import java.util.Collection;

/**
 * Finds the units that stop together with a given unit, such as those with {@code Requires=} on it,
 * so that plans can list them and scripts can start them again.
 */
public final class DependentUnits {
    private DependentUnits() {}

    /** The shell functions that record stopped dependents until they are started again. */
    public static final String LISTS = ShellResource.compact(DependentUnits.class, "dependent-lists.sh");

    /**
     * Defines two shell functions. {@code dependents UNIT} prints the active units that are transitively stopped or
     * restarted with UNIT. Each line holds a unit and the directive that creates the dependency, such as {@code
     * web.service Requires=}. {@code requiring UNIT} prints only the names.
     */
    // The dependencies that propagate a stop are listed in systemd's unit-dependency-atom.c; before
    // v249
    // in transaction.c, without PropagatesStopTo.
    public static final String SCRIPT = """
        dependents() {
          seen=" $1 " next=$1 ways= ifs=$IFS
          while [ -n "$next" ]; do
            IFS=' '
            # shellcheck disable=SC2086 # several units
            said=$(systemctl show -p Id,ActiveState,RequiredBy,RequiredByOverridable,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- $next)
            next=
            IFS='
        '
            for l in $said; do
              v=${l#*=} way=
              case $l in
              Id=*) id=$v ;;
              ActiveState=active | ActiveState=reloading | ActiveState=refreshing)
                way=${ways#*" $id:"}
                [ "$id" = "$1" ] || echo "$id ${way%% *}"
                way= ;;
              RequiredBy*=?*) way=Requires= ;;
              RequisiteOf=?*) way=Requisite= ;;
              BoundBy=?*) way=BindsTo= ;;
              ConsistsOf=?*) way=PartOf= ;;
              PropagatesStopTo=?*) way=StopPropagatedFrom= ;;
              esac
              [ -n "$way" ] || continue
              IFS=' '
              for d in $v; do
                case $seen in *" $d "*) ;; *) seen="$seen$d " next="$next $d" ways="$ways $d:$way " ;; esac
              done
              IFS='
        '
            done
          done
          IFS=$ifs
        }
        requiring() { dependents "$1" | cut -d ' ' -f 1; }
        """;

    /**
     * Returns a suffix for the plan's "restart" or "stop" line that lists the dependent units, or an empty string if
     * there are none.
     *
     * @param dependents lines as printed by {@code dependents}
     */
    public static String describe(Collection<String> dependents) {
        return dependents.isEmpty()
                ? ""
                : ", and with it "
                        + String.join(
                                ", ",
                                dependents.stream()
                                        .map(line -> line.replaceFirst(" (.*)", " ($1)"))
                                        .sorted()
                                        .toList());
    }
}
