# shellcheck disable=SC1007 # `name=` clears a variable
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
