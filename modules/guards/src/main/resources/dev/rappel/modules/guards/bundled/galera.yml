service: galera
description: MariaDB Galera, keeping a majority of the nodes synced
process: '^/(.*/)?(bin|sbin|libexec)/(mariadbd|mysqld)$'
library: libgalera
units: [mariadb.service]
variables:
  galera_user: {}
  galera_password: {secret: true}
  galera_cluster_size: {}
probe_peers: true
probe: |
  fail() { echo "$*" >&2; exit 1; }
  unsupported() { echo "$*" >&2; exit 78; }

  # A server without Galera needs no login. One that is still starting may not have loaded the library yet.
  if maps=$(cat "/proc/$PID/maps" 2>/dev/null) && [[ $maps && $maps != *libgalera* ]] &&
    [[ $(systemctl is-active "$UNIT" 2>/dev/null) != activating ]]; then
    echo standalone
    exit
  fi

  client=("$(command -v mariadb || command -v mysql)") || fail "neither mariadb nor mysql is installed"
  # A password in an option file would override MYSQL_PWD.
  [[ -z $galera_user ]] || client+=(--no-defaults --user="$galera_user")
  [[ -z $galera_password ]] || export MYSQL_PWD=$galera_password
  # The socket on which this process listens; the default one may belong to another instance. MySQL's mysqlx.sock
  # speaks another protocol.
  socket=$(readlink "/proc/$PID"/fd/* 2>/dev/null |
    awk 'FILENAME == "-" { own[$1] } $4 == "00010000" && ("socket:[" $7 "]") in own && $8 !~ /mysqlx[^\/]*$/ {
      print $8; exit }' - /proc/net/unix)
  [[ -z $socket ]] || client+=(--protocol=socket --socket="$socket")
  reply=$(timeout 10 "${client[@]}" --local-infile=0 --batch --skip-column-names --execute \
    "show global status like 'wsrep%'; show global variables like 'wsrep%'" 2>&1) ||
    fail "the query failed (it needs root's socket login, or galera_user and galera_password): ${reply:-timeout}"
  declare -A wsrep
  while IFS=$'\t' read -r name value; do
    [[ $name != wsrep_* ]] || wsrep[${name#wsrep_}]=$value
  done <<<"$reply"
  if [[ ${wsrep[provider_name]:-none} == none ]]; then echo standalone; exit; fi
  [[ ${wsrep[on]-ON} == ON ]] || fail "wsrep_on has been turned off in the running node, which hides its state"

  if [[ ${wsrep[incoming_addresses]-} =~ ^,|,,|,$ ]]; then
    unsupported "arbitrators (garbd) are not supported, and a member has no entry in wsrep_incoming_addresses"
  fi
  # Outside the primary component, the total weight is 0.
  present=${wsrep[cluster_size]//[^0-9]/}
  if [[ ${wsrep[provider_options]} =~ pc\.weight\ =\ ([0-9]+) && ${BASH_REMATCH[1]} != 1 ]] ||
    [[ ${wsrep[cluster_weight]:-0} != 0 && ${wsrep[cluster_weight]} != "$present" ]]; then
    unsupported "weighted quorums (pc.weight) are not supported"
  fi

  # The options of the next start: the option files as they are now, then the unit's arguments. The process's own
  # --wsrep-new-cluster does not count, because galera_new_cluster passes it only once.
  mapfile -d '' defaults < <(grep -zE '^--(no-defaults|defaults-)' "/proc/$PID/cmdline")
  # Only MariaDB's my_print_defaults knows --mysqld.
  options=$(my_print_defaults "${defaults[@]}" --mysqld 2>/dev/null) ||
    options=$(my_print_defaults "${defaults[@]}" mysqld server) ||
    fail "my_print_defaults cannot read the server's option files"
  # XtraDB Cluster's mysql@bootstrap.service has the flag in an environment file.
  options+=$'\n'$({
    systemctl show-environment
    systemctl show -p Environment,ExecStart "$UNIT"
    systemctl show -p EnvironmentFiles "$UNIT" | sed -E 's/^[^=]*=//; s/ \(ignore_errors=.*//' |
      while read -r pattern; do compgen -G "$pattern" || true; done | xargs -rd '\n' grep -hv '^[[:space:]]*[#;]'
  } 2>/dev/null | grep -oE -e "--wsrep[-_][^ \"']*" || true)
  next_address=${wsrep[cluster_address]} bootstraps=false
  while read -r option; do
    if [[ $option =~ ^--(loose[-_])?wsrep[-_]cluster[-_]address= ]]; then next_address=${option#*=}; fi
    if [[ $option =~ ^--(loose[-_])?wsrep[-_]new[-_]cluster ]]; then bootstraps=true; fi
  done <<<"$options"
  if [[ $next_address =~ ^gcomm://(\?|$) ]]; then bootstraps=true; fi

  # Prints the hosts of a list such as gcomm://a,b:4567?option=value.
  hosts() { sed -E 's|^gcomm://||; s/\?.*//; s/:[0-9]+(,|$)/,/g; s/[][]//g; s/,/ /g' <<<"$1"; }
  read -ra seeds < <(hosts "${wsrep[cluster_address]}")
  read -ra next_seeds < <(hosts "$next_address")
  ((${#next_seeds[@]} <= ${#seeds[@]})) || seeds=("${next_seeds[@]}")

  # Galera forgets absent nodes. Expect those of the longer seed list, and this one if the list omits it.
  [[ $galera_cluster_size =~ ^([1-9][0-9]*)?$ ]] || fail "galera_cluster_size must be a positive integer"
  expected=$galera_cluster_size
  if [[ -z $expected ]]; then
    expected=$((${#seeds[@]} + 1))
    own_names=" $(hosts "${wsrep[node_address]}") $HOSTNAME $(hostname -I 2>/dev/null || true) "
    for name in "${seeds[@]}" $( ((${#seeds[@]} == 0)) || timeout 3 getent hosts "${seeds[@]}" || true); do
      [[ $own_names != *" $name "* ]] || expected=${#seeds[@]}
    done
  fi

  echo "cluster: ${wsrep[cluster_state_uuid]}"
  echo "size: $((expected > present ? expected : present))"
  for host in "${seeds[@]}" $(hosts "${wsrep[incoming_addresses]-}"); do echo "address: $host"; done
  echo "bootstraps: $bootstraps"
  echo "self: ${wsrep[node_name]}"
  echo "member: ${wsrep[node_name]}"
  echo "state: ${wsrep[local_state_comment]}"
  echo "component: ${wsrep[cluster_status]}"
  echo "component_size: $present"
  echo "ready: ${wsrep[ready]}"
keys:
  out: {bootstraps: bool}
  answer: {state: text, component: text, component_size: int, ready: bool}
# A donor counts as healthy: if it were the only node that serves, the cluster would otherwise pass for down.
healthy: m.component == 'Primary' && m.ready && m.state in ['Synced', 'Donor/Desynced']
permanent_id: true
spare:
  the node is not configured to bootstrap a new cluster (an empty gcomm:// or --wsrep-new-cluster): '!out.bootstraps'
  the node is not a donor or desynced: self.state != 'Donor/Desynced'
  a majority of the nodes remains synced in one primary component: >-
    2 * size(rest.filter(m, m.state == 'Synced' && 2 * m.component_size > size(members))) > size(members)
start_deadline: 30m
