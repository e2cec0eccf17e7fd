service: redis
description: Redis or Valkey servers under Sentinel
# Redis replaces its arguments with a title such as "redis-server *:6379", unless set-proc-title is off.
process: '^([^ ]*/)?(redis|valkey)-server ([^ ]+:[0-9]+|unixsocket:[^ ]+)( \[cluster\])? *$|^/[^ ]*bin/(redis|valkey)-server$'
units: [redis-server.service, redis.service, valkey-server.service, valkey.service]
variables:
  redis_cli: {}
  redis_query_timeout: {default: 3}
  redis_address: {}
  redis_port: {}
  redis_username: {}
  redis_password: {secret: true}
  redis_tls: {default: false}
  redis_tls_ca_file: {}
  redis_tls_cert_file: {}
  redis_tls_key_file: {}
  redis_master_name: {}
  redis_max_lag_bytes: {default: 1048576}
  redis_sentinel_hosts: {}
  redis_sentinel_port: {default: 26379}
  redis_sentinel_username: {}
  redis_sentinel_password: {secret: true}

functions: |
  set -o pipefail
  fail() { echo "$*" >&2; exit 1; }
  unsupported() { echo "$*" >&2; exit 78; }
  type -P awk >/dev/null || fail "awk is not installed"

  # query USER PASSWORD HOST:PORT COMMAND...
  query() (
    cli=${redis_cli:-$(type -P redis-cli || type -P valkey-cli)} || fail "found neither redis-cli nor valkey-cli; set redis_cli"
    options=(-e --raw -h "${3%:*}" -p "${3##*:}" ${1:+--user "$1"})
    if [[ ${redis_tls,,} =~ ^(true|yes|on|1)$ ]]; then
      options+=(--tls ${redis_tls_ca_file:+--cacert "$redis_tls_ca_file"})
      options+=(${redis_tls_cert_file:+--cert "$redis_tls_cert_file"} ${redis_tls_key_file:+--key "$redis_tls_key_file"})
    fi
    if [[ $2 ]]; then export REDISCLI_AUTH=$2; else unset REDISCLI_AUTH; fi
    timeout "$redis_query_timeout" "$cli" "${options[@]}" "${@:4}" | tr -d '\r'
  )
  server() { query "$redis_username" "$redis_password" "$@"; }
  sentinel() { query "$redis_sentinel_username" "$redis_sentinel_password" "$1" SENTINEL "${@:2}"; }

  # field KEY INFO: prints a value from the output of INFO.
  field() {
    local pattern=$'\n'"$1:([[:graph:]]*)"
    if [[ $2 =~ $pattern ]]; then echo "${BASH_REMATCH[1]}"; fi
  }

  # number KEY INFO: prints a value that is safe in an arithmetic expression.
  number() { [[ $(field "$1" "$2") =~ ^[0-9]+$ ]] && echo "${BASH_REMATCH[0]}" || echo 0; }

  # table SENTINEL COLUMNS COMMAND...: prints "IP:PORT COLUMN..." for each instance in the Sentinel's reply.
  table() {
    sentinel "$1" "${@:3}" | awk -v columns="$2" '
      function row(  i, n, names, line) {
        line = value["ip"] ":" value["port"]
        n = split(columns, names, " ")
        for (i = 1; i <= n; i++) line = line " " (value[names[i]] == "" ? "-" : value[names[i]])
        print line
      }
      NR % 2 { key = $0; if (key == "name" && NR > 1) row(); next }
      { value[key] = $0 }
      END { if (NR > 1) row() }'
  }

  # servers_of NAME: prints "IP:PORT RUN_ID FLAGS" for a master, and then for its replicas.
  servers_of() {
    table "$contact" 'runid flags' MASTER "$1" && table "$contact" 'runid flags' REPLICAS "$1"
  }

  # master_at SENTINEL: prints the address that the Sentinel gives to clients.
  master_at() { sentinel "$1" GET-MASTER-ADDR-BY-NAME "$name" | paste -sd:; }

  resolve() { getent ahosts "$1" | awk 'NR == 1 { print $1 }' || echo "$1"; }
  same_host() { [[ $1 == "$2" || $(resolve "$1") == "$(resolve "$2")" ]]; }

  # Prints what may be the default user's password, from the file that the server's unit names and those that this includes.
  configured_passwords() {
    local files
    [[ $UNIT ]] || return 0
    mapfile -t files < <(systemctl show -p ExecStart -- "$UNIT" | grep -oE '/[^ ;"]+\.conf' | sed -n 1p)
    ((${#files[@]})) || return 0
    mapfile -t -O 1 files < <(sed -nE 's/^\s*(include|aclfile)\s+"?([^" ]+).*/\2/p' "${files[0]}" |
      while read -r pattern; do compgen -G "$pattern"; done)
    setting() { sed -nE "s/^\s*$1\s+([\"']?)(.*[^\"'[:space:]])\1\s*\$/\2/p" "${files[@]}" | tail -n 1; }
    setting requirepass
    sed -nE 's/^\s*user\s+default\s(.*\s)?>(\S+).*/\2/p' "${files[@]}" | tail -n 1
    # The servers of a set share it, and Redis replaces a password in an ACL with its hash when it rewrites the file.
    setting masterauth
  } 2>/dev/null

  # Sets $here to an address of this server, and $info to its INFO.
  find_server() {
    local title host=127.0.0.1 port=6379
    title=$(tr '\0' ' ' <"/proc/$PID/cmdline")
    if [[ $title =~ ^[^\ ]+\ -?([^\ ]+):([0-9]+) ]]; then
      port=${BASH_REMATCH[2]}
      case ${BASH_REMATCH[1]} in
        '*' | 0.0.0.0) ;;
        '::*' | ::) host=::1 ;;
        *) host=${BASH_REMATCH[1]} ;;
      esac
    fi
    here=${redis_address:-$host}:${redis_port:-$port}
    if [[ -z $redis_username$redis_password ]] && ! server "$here" PING &>/dev/null; then
      while read -r redis_password; do
        if server "$here" PING &>/dev/null </dev/null; then break; fi
      done < <(configured_passwords)
    fi
    info=$(server "$here" INFO) ||
      fail "INFO failed at $here; check redis_username, redis_password, redis_tls and redis_port"
    [[ $(field process_id "$info") == "$PID" || $(readlink "/proc/$PID/ns/pid") != "$(readlink /proc/self/ns/pid)" ]] ||
      fail "another process than $PID answers at $here; check redis_address and redis_port"
  }

  # Prints the hosts of the Sentinels that are connected to this server.
  connected_sentinels() {
    server "$here" CLIENT LIST TYPE pubsub |
      sed -nE 's/.* addr=\[?([^] ]+)\]?:[0-9]+ .* name=sentinel-.*/\1/p' || true
  }

  # Sets $self to this server's address in $servers.
  find_self() {
    local run_id address reported
    run_id=$(field run_id "$info")
    while read -r address reported _; do
      if [[ $reported == "$run_id" ]]; then self=$address; return; fi
    done <<<"$servers"
    # After a restart, a Sentinel reports the previous run id for up to 10 seconds.
    while read -r address _; do
      [[ ${address##*:} == "${here##*:}" && " 127.0.0.1 ::1 $(hostname -I) " == *" $(resolve "${address%:*}") "* ]] || continue
      if [[ $(field run_id "$(server "$address" INFO server)") == "$run_id" ]]; then self=$address; return; fi
    done <<<"$servers"
    return 1
  }

  # try_sentinel HOST: if its Sentinel monitors this server, sets $contact to that Sentinel, $name to the master's name,
  # $servers to the output of servers_of, and $self.
  try_sentinel() {
    contact=$1:$redis_sentinel_port
    for name in ${redis_master_name:-$(table "$contact" name MASTERS | cut -d' ' -f2)}; do
      servers=$(servers_of "$name") && find_self && return
    done
    return 1
  }

  # The local Sentinel comes first, because the play does not restart it during this host's handover.
  find_sentinel() {
    local host
    for host in ${redis_sentinel_hosts:-${here%:*}}; do try_sentinel "$host" && return; done
    for host in $(connected_sentinels); do try_sentinel "$host" && return; done
    return 1
  }

probe: |
  # A server without a TCP port cannot have replicas. A Sentinel without a title has a server's first argument.
  if grep -qzE ' unixsocket:|^--sentinel$' "/proc/$PID/cmdline"; then echo standalone; exit; fi
  find_server
  if [[ $(field cluster_enabled "$info") != 0 ]]; then
    if [[ $(field cluster_known_nodes "$(server "$here" CLUSTER INFO)") == 1 ]]; then echo standalone; exit; fi
    unsupported "Redis Cluster is not supported"
  fi

  if ! find_sentinel; then
    # Replicas and Sentinels need a moment to reconnect to a server that has just started.
    if (($(number uptime_in_seconds "$info") < 3)); then sleep 3; find_server; fi
    if [[ $(connected_sentinels) ]]; then
      fail "no Sentinel reports this server${redis_master_name:+ under $redis_master_name};" \
        "check redis_sentinel_username, redis_sentinel_password, redis_sentinel_port and redis_sentinel_hosts"
    elif [[ $(field role "$info") != master || $(field connected_slaves "$info") != 0 ]]; then
      unsupported "this server is replicated, but no Sentinel monitors it; replication without Sentinel is not supported"
    fi
    echo standalone
    exit
  fi

  # A failover between two queries would list one server twice, and omit another.
  [[ -z $(cut -d' ' -f1 <<<"$servers" | sort | uniq -d) ]] || servers=$(servers_of "$name")
  master=${servers%% *}
  master_info=$(server "$master" INFO) || master_info=

  # A failover changes the servers' roles, but not their addresses.
  echo "cluster: $name@$(cut -d' ' -f1 <<<"$servers" | LC_ALL=C sort | sed -n 1p)"
  echo "self: $self"
  # A master counts the replicas that its Sentinel has not discovered yet.
  replicas=$(number connected_slaves "$master_info")
  if ((replicas >= $(wc -l <<<"$servers"))); then echo "size: $((replicas + 1))"; fi

  # Only the master's value has an effect, but this server may be the next master. CONFIG may be disabled.
  min_replicas() { server "$1" CONFIG GET min-replicas-to-write | sed -n '2{/^[0-9]*$/p}' || true; }
  own_minimum=$(min_replicas "$here") master_minimum=
  [[ -z $master_info ]] || master_minimum=$(min_replicas "$master")
  # INFO has this field only while the setting is in effect.
  if [[ -z $master_minimum && $(field min_slaves_good_slaves "$master_info") ]]; then
    echo "plan_warning: cannot read min-replicas-to-write on the master $master, assuming 1; allow CONFIG GET there"
    master_minimum=1
  fi
  echo "min_replicas: $((own_minimum > master_minimum ? own_minimum : master_minimum))"
  echo "max_lag: $redis_max_lag_bytes"
  if grep -qE '^db[0-9]+:' <<<"$info"; then echo "empty: false"; else echo "empty: true"; fi

  # CKQUORUM would count a stopped Sentinel until down-after-milliseconds have passed.
  quorum=$(table "$contact" quorum MASTER "$name")
  peers=$(table "$contact" '' SENTINELS "$name")
  sentinels=0 agreeing=0 dissenting=0
  for address in $contact $peers; do
    sentinels=$((sentinels + 1))
    reported=$(master_at "$address") || continue
    if [[ $reported == "$master" ]]; then agreeing=$((agreeing + 1)); else dissenting=$((dissenting + 1)); fi
  done
  printf '%s: %s\n' quorum "${quorum#* }" sentinels $sentinels agreeing $agreeing dissenting $dissenting

  while read -r address _ flags; do
    printf '%s: %s\n' member "$address" address "${address%:*}" flags "$flags"
    if [[ $address == "$master" ]]; then
      echo "elected: true"
      member_info=$master_info
    else
      echo "elected: false"
      member_info=$(server "$address" INFO) || member_info=
    fi
    [[ $member_info ]] || continue
    grep -E '^(role|loading|slave_priority):' <<<"$member_info"
    if [[ $(field master_link_status "$member_info") == up &&
      $(field master_replid "$member_info") == "$(field master_replid "$master_info")" &&
      $(field master_port "$member_info") == "${master##*:}" ]] &&
      same_host "$(field master_host "$member_info")" "${master%:*}"; then
      lag=$(($(number master_repl_offset "$master_info") - $(number slave_repl_offset "$member_info")))
      echo "lag: $((lag > 0 ? lag : 0))"
    fi
  done <<<"$servers"

keys:
  out: {min_replicas: int, max_lag: int, quorum: int, sentinels: int, agreeing: int, dissenting: int, empty: bool}
  listed: {elected: bool, flags: text}
  # Only a replica that is linked to the elected master has a lag.
  answer: {role: text, loading: bool, slave_priority: int, lag: int}
healthy: m.flags == m.role && !m.loading && (m.elected || has(m.lag) && m.lag <= out.max_lag)
leader: m.elected
successor: has(m.slave_priority) && m.slave_priority != 0
spare:
  # This also applies to a cluster that is down, whose replicas may hold the only copy of the data.
  the master is healthy: members.exists(p, p.healthy && p.elected)
  the Sentinels agree on the master: out.dissenting == 0
  enough Sentinels answer to authorize a failover: out.agreeing >= out.quorum && 2 * out.agreeing > out.sentinels
  two healthy servers remain, or one of a pair: 'size(rest) >= (size(members) == 2 ? 1 : 2)'
  a server that may be master remains: rest.exists(p, p.elected || p.slave_priority != 0)
  enough replicas remain for min-replicas-to-write: size(rest) > out.min_replicas

# SENTINEL FAILOVER leaves the old master writable for several seconds, and a write pause expires if this script is
# killed. So the master is demoted before the failover: from then on it acknowledges no write, whatever happens here.
# If no failover follows, the Sentinels start one by themselves, as their master reports the wrong role.
handover: |
  find_server
  find_sentinel || fail "no Sentinel reports this server"

  master_state() { table "$contact" flags MASTER "$name"; }
  is_undisputed() { [[ $(master_state) == "$self master" ]]; }

  # Whether every replica that Sentinel could promote has all of this server's writes.
  replicas_caught_up() {
    local own candidates address replica
    own=$(server "$here" INFO replication) || return
    candidates=$(table "$contact" 'flags slave-priority' REPLICAS "$name" |
      awk '$2 !~ /s_down|disconnected/ && $3 != 0 { print $1 }') || return
    [[ $candidates ]] || return
    for address in $candidates; do
      replica=$(server "$address" INFO replication) || return
      [[ $(field master_replid "$replica") == "$(field master_replid "$own")" ]] || return
      (($(number master_repl_offset "$replica") >= $(number master_repl_offset "$own"))) || return
    done
  }

  # Reverts the demotion, but only if the Sentinel confirms that no failover is in progress or complete.
  abort() {
    is_undisputed || fail "$*; this server stays read-only until the Sentinels have elected a master"
    server "$here" REPLICAOF NO ONE
    fail "$*; this server is still the master"
  }

  if [[ $(field role "$info") != master ]] || ! is_undisputed; then fail "a failover is already in progress"; fi

  has_masterauth() { [[ $(server "$1" CONFIG GET masterauth | sed -n 2p) ]]; }
  if has_masterauth "$SUCCESSOR" && ! has_masterauth "$here"; then
    fail "this server has no masterauth, so it could not replicate from its successor; set it with CONFIG SET"
  fi

  # The pause also blocks the Sentinels' connections, so it must end before they consider this server down.
  down_after=$(table "$contact" down-after-milliseconds MASTER "$name")
  [[ ${down_after#* } =~ ^[0-9]+$ ]] || fail "the Sentinel at $contact reports no down-after-milliseconds"
  pause=$((${down_after#* } / 2 < 5000 ? ${down_after#* } / 2 : 5000))
  trap 'server "$here" CLIENT UNPAUSE' EXIT
  server "$here" CLIENT PAUSE $pause WRITE
  deadline=$(($(date +%s%3N) + pause))
  until replicas_caught_up; do
    (($(date +%s%3N) < deadline)) || fail "the replicas did not catch up while writes were paused for $pause ms"
    sleep 0.05
  done

  # Finish even if the connection is lost: the Sentinels alone would take much longer.
  trap '' HUP INT PIPE TERM
  # Nothing listens on port 0, so no resynchronization can replace this server's data.
  server "$here" REPLICAOF 127.0.0.1 0 || abort "REPLICAOF failed"
  info=$(server "$here" INFO replication) || abort "INFO failed"
  [[ $(field slave_read_only "$info") == 1 ]] || abort "replica-read-only must be yes"
  # The pause may have expired before the demotion.
  replicas_caught_up || abort "a replica has fallen behind"

  status=0
  sentinel "$contact" FAILOVER "$name" || status=$?
  # After a timeout the Sentinel may still execute the command, so the demotion must stay.
  ((status != 124)) || fail "SENTINEL FAILOVER timed out; this server stays read-only until the Sentinels have elected a master"
  ((status == 0)) || abort "the Sentinel at $contact refused the failover"

  while :; do
    state=$(master_state) || state=
    master=$(master_at "$contact") ||
      fail "the Sentinel at $contact stopped answering; this server stays read-only until the Sentinels have elected a master"
    [[ $master == "$self" ]] || break
    [[ $state != "$self master" ]] || abort "the Sentinel at $contact abandoned the failover"
    sleep 0.1
  done

  server "$here" REPLICAOF "${master%:*}" "${master##*:}"
  # If the file cannot be rewritten, the Sentinels demote this server again after its restart.
  server "$here" CONFIG REWRITE || true
  server "$here" CLIENT KILL TYPE normal
  server "$here" CLIENT KILL TYPE pubsub
disconnects: true
handover_rewrites_config: true
spare_timeout: 2m
# Longer than failover-timeout (3m), after which Sentinel corrects a replica that follows the wrong server.
start_deadline: 5m
---
service: redis_sentinel
description: Redis or Valkey Sentinels
process: '^([^ ]*/)?(redis|valkey)-(server|sentinel) [^ ]+:[0-9]+ \[sentinel\] *$|^/[^ ]*bin/(redis|valkey)-sentinel$'
units: [redis-sentinel.service, valkey-sentinel.service]
variables:
  redis_cli: {}
  redis_query_timeout: {default: 3}
  redis_tls: {default: false}
  redis_tls_ca_file: {}
  redis_tls_cert_file: {}
  redis_tls_key_file: {}
  redis_sentinel_address: {}
  redis_sentinel_port: {}
  redis_sentinel_username: {}
  redis_sentinel_password: {secret: true}

probe: |
  set -o pipefail
  fail() { echo "$*" >&2; exit 1; }
  unsupported() { echo "$*" >&2; exit 78; }
  type -P awk >/dev/null || fail "awk is not installed"

  # query HOST:PORT COMMAND...
  query() (
    cli=${redis_cli:-$(type -P redis-cli || type -P valkey-cli)} || fail "found neither redis-cli nor valkey-cli; set redis_cli"
    options=(-e --raw -h "${1%:*}" -p "${1##*:}" ${redis_sentinel_username:+--user "$redis_sentinel_username"})
    if [[ ${redis_tls,,} =~ ^(true|yes|on|1)$ ]]; then
      options+=(--tls ${redis_tls_ca_file:+--cacert "$redis_tls_ca_file"})
      options+=(${redis_tls_cert_file:+--cert "$redis_tls_cert_file"} ${redis_tls_key_file:+--key "$redis_tls_key_file"})
    fi
    if [[ $redis_sentinel_password ]]; then export REDISCLI_AUTH=$redis_sentinel_password; else unset REDISCLI_AUTH; fi
    timeout "$redis_query_timeout" "$cli" "${options[@]}" "${@:2}" | tr -d '\r'
  )

  # table SENTINEL COLUMNS COMMAND...: prints "IP:PORT COLUMN..." for each instance in the Sentinel's reply.
  table() {
    query "$1" SENTINEL "${@:3}" | awk -v columns="$2" '
      function row(  i, n, names, line) {
        line = value["ip"] ":" value["port"]
        n = split(columns, names, " ")
        for (i = 1; i <= n; i++) line = line " " (value[names[i]] == "" ? "-" : value[names[i]])
        print line
      }
      NR % 2 { key = $0; if (key == "name" && NR > 1) row(); next }
      { value[key] = $0 }
      END { if (NR > 1) row() }'
  }

  # describe SENTINEL: prints its state, summarized over all its masters.
  describe() {
    local masters
    masters=$(table "$1" 'flags quorum num-other-sentinels config-epoch' MASTERS) && [[ $masters ]] || return 0
    awk '
      $2 ~ /failover_in_progress/ { failover = 1 }
      $3 > quorum { quorum = $3 }
      NR == 1 || $4 < peers { peers = $4 }
      { epoch += $5 }
      END { printf "failover: %d\nquorum: %d\npeers: %d\nepoch: %d\n", failover, quorum, peers, epoch }' <<<"$masters"
  }

  host=127.0.0.1 port=26379
  title=$(tr '\0' ' ' <"/proc/$PID/cmdline")
  if [[ $title =~ ^[^\ ]+\ -?([^\ ]+):([0-9]+) ]]; then
    port=${BASH_REMATCH[2]}
    case ${BASH_REMATCH[1]} in
      '*' | 0.0.0.0) ;;
      '::*' | ::) host=::1 ;;
      *) host=${BASH_REMATCH[1]} ;;
    esac
  fi
  here=${redis_sentinel_address:-$host}:${redis_sentinel_port:-$port}
  id=$(query "$here" SENTINEL MYID) ||
    fail "SENTINEL MYID failed at $here; check redis_sentinel_username, redis_sentinel_password, redis_tls and redis_sentinel_port"

  names=$(table "$here" name MASTERS | cut -d' ' -f2 | LC_ALL=C sort)
  if [[ -z $names ]]; then echo standalone; exit; fi
  first=${names%%$'\n'*}
  peers=$(table "$here" '' SENTINELS "$first" | sort)
  for name in $names; do
    [[ $name == "$first" || $(table "$here" '' SENTINELS "$name" | sort) == "$peers" ]] ||
      unsupported "the masters $first and $name have different sets of Sentinels, which is not supported;" \
        "if one lists a Sentinel that was removed, run SENTINEL RESET"
  done

  # Only its peers know the address that a Sentinel announces. Its id would change when sentinel.conf is replaced.
  self=
  for address in $peers; do
    self=$(table "$address" runid SENTINELS "$first" | awk -v id="$id" '$2 == id { print $1 }') || continue
    [[ -z $self ]] || break
  done

  # A failover changes the servers' roles, but not their addresses.
  servers=$(table "$here" '' MASTER "$first" && table "$here" '' REPLICAS "$first")
  echo "cluster: $first@$(LC_ALL=C sort <<<"$servers" | sed -n 1p)"
  echo "self: ${self:-$here}"
  echo "empty: true"

  echo "member: ${self:-$here}"
  if [[ $self ]]; then echo "address: ${self%:*}"; fi
  if [[ $peers && -z $self ]]; then echo "announced: false"; else echo "announced: true"; fi
  describe "$here"
  for address in $peers; do
    printf '%s: %s\n' member "$address" address "${address%:*}" announced true
    describe "$address"
  done

keys:
  out: {empty: bool}
  listed: {announced: bool}
  answer: {failover: bool, quorum: int, peers: int, epoch: int}
# A Sentinel whose file was replaced must rediscover its peers and the latest failover.
healthy: >-
  m.announced && m.peers + 1 >= m.quorum && members.all(p, !p.answers || m.epoch >= p.epoch && 2 * (m.peers + 1) > p.peers + 1)
spare:
  no failover is in progress: members.all(p, !p.answers || !p.failover)
  a majority of the Sentinels remains: 2 * size(rest) > size(members)
  the configured quorum remains: rest.all(p, size(rest) >= p.quorum)
# A failover of the servers makes every Sentinel rewrite sentinel.conf.
handover_rewrites_config: true
stable_for: 3s
