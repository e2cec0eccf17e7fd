service: zookeeper
description: ZooKeeper, keeping a majority of the voters and restarting the leader last
process: '^org\.apache\.zookeeper\.server\.quorum\.QuorumPeerMain$'
units: [zookeeper.service, zookeeper-server.service, confluent-zookeeper.service]
variables:
  # ZooKeeper has no cluster id, and the server lines differ between hosts and change with the play. An id derived
  # from them could split an ensemble, whose members would then restart together.
  zookeeper_ensemble: {default: default}
  zookeeper_ports: {}
  zookeeper_tls_ca: {}
  zookeeper_tls_cert: {}
  zookeeper_tls_key: {}
  zookeeper_tls_key_password: {secret: true}
probe: |
  fail() { echo "$*" >&2; exit 1; }

  # Resolves a path as the server does.
  path() { if [[ $1 == /* ]]; then echo "$1"; else echo "/proc/$PID/cwd/$1"; fi; }

  # Adds a file of Java properties to the configuration.
  declare -A config
  load() {
    local line property='^[[:space:]]*([^#!=:[:space:]]+)[[:space:]]*[=:]?[[:space:]]*(.*[^[:space:]])'
    [[ -f $1 && -r $1 ]] || fail "cannot read the configuration file $1"
    # shellcheck disable=SC2162 # backslashes escape characters and continue lines
    while read line || [[ $line ]]; do
      if [[ $line =~ $property ]]; then config[${BASH_REMATCH[1]}]=${BASH_REMATCH[2]}; fi
    done < <(grep -v '^[[:space:]]*[#!]' "$1")
  }

  is_wildcard() { [[ $1 =~ ^[0.:]*$ ]]; }
  is_loopback() { [[ $1 == localhost || $1 == 127.* || ${1//[][]/} == ::1 ]]; }

  # Sets host, port, transport and voter from the line of server $1: HOST:PORT:PORT[:ROLE][;[HOST:]PORT[;[HOST:]PORT]]
  parse_server() {
    local quorum plain secure client listen
    IFS=';' read -r quorum plain secure <<<"${servers[$1]// /}"
    if [[ ${quorum,,} == *:observer* ]]; then voter=false; else voter=true; fi
    if [[ $quorum == \[* ]]; then host=${quorum%%]*}; else host=${quorum%%:*}; fi

    transport=plain client=${plain:-${config[clientPort]:-0}} listen=${config[clientPortAddress]-}
    [[ $client != *:* ]] || listen=${client%:*}
    secure=${secure:-${config[secureClientPort]-}}
    # Servers on different hosts cannot reach each other's plain port on loopback.
    if [[ $client == 0 ]] || { [[ ${secure:-0} != 0 ]] && ((listed > 1)) && is_loopback "$listen" && ! is_loopback "$host"; }; then
      transport=tls client=$secure listen=${config[secureClientPortAddress]-}
    fi
    port=${client##*:}
    [[ $1 == "$self" ]] || listen=
    [[ $client != *:* ]] || listen=${client%:*}
    host=${host//[][]/} listen=${listen//[][]/}
    # A peer's loopback address would lead to this server.
    if ! is_wildcard "$listen" && { [[ $1 == "$self" ]] || ! is_loopback "$listen"; }; then host=$listen; fi
    if is_wildcard "$host"; then host=127.0.0.1; fi
  }

  # Send srvr to host $1 and port $2.
  srvr_plain() {
    # shellcheck disable=SC2016 # expanded by the inner shell
    timeout 5 bash -c 'exec 3<>"/dev/tcp/$1/$2" && echo srvr >&3 && cat <&3' srvr "$1" "$2"
  }
  srvr_tls() {
    local options=(-quiet -pass env:zookeeper_tls_key_password)
    if [[ $1 == *:* ]]; then options+=(-connect "[$1]:$2"); else options+=(-connect "$1:$2"); fi
    [[ -z $zookeeper_tls_ca ]] || options+=(-CAfile "$zookeeper_tls_ca" -verify_return_error)
    [[ -z $zookeeper_tls_cert ]] || options+=(-cert "$zookeeper_tls_cert")
    [[ -z $zookeeper_tls_key ]] || options+=(-key "$zookeeper_tls_key")
    timeout 10 openssl s_client "${options[@]}" <<<srvr
  }

  # Prints the mode of the parsed server. If that does not answer, prints an empty line and the reason.
  query_mode() {
    local candidate reply error="the configuration has no client port; set zookeeper_ports"
    for candidate in ${zookeeper_ports:-$port}; do
      reply=$("srvr_$transport" "$host" "$candidate" 2>&1) || true
      if [[ $reply =~ Mode:\ ([a-z-]+) ]]; then echo "${BASH_REMATCH[1]}"; return; fi
      if [[ $reply == *'not currently serving'* ]]; then echo looking; return; fi
      error="srvr on $host:$candidate failed"
      [[ $transport == plain ]] || error+=" (check zookeeper_tls_cert and the other TLS variables)"
      error+=": $(tail -n1 <<<"${reply:-no reply}")"
    done
    printf '\n%s\n' "$error"
  }

  load "$(path "$(tail -zn1 "/proc/$PID/cmdline" | tr -d '\0')")"
  [[ -z ${config[dynamicConfigFile]-} ]] || load "$(path "${config[dynamicConfigFile]}")"
  servers=() queries=() modes=()
  for key in "${!config[@]}"; do
    [[ $key != group.* && $key != weight.* ]] || fail "hierarchical quorums (group and weight settings) are not supported"
    if [[ $key =~ ^server\.([0-9]+)$ ]]; then servers[10#${BASH_REMATCH[1]}]=${config[$key]}; fi
  done
  listed=${#servers[@]}
  myid=$(path "${config[dataDir]-}/myid") self=0
  [[ ! -r $myid ]] || self=$((10#$(tr -dc 0-9 <"$myid")))
  # A server that is not listed, such as one that reconfig has removed, has no vote.
  servers[self]=${servers[self]:-0.0.0.0:0:0:observer}

  # All servers are queried at once, so that the timeouts of those that are down do not add up.
  declare -A endpoints
  for id in "${!servers[@]}"; do
    parse_server "$id"
    endpoint=$host:${zookeeper_ports:-$port}
    [[ -z ${endpoints[$endpoint]-} ]] ||
      fail "server.${endpoints[$endpoint]} and server.$id both have the client address $endpoint; add the ports to the server lines"
    endpoints[$endpoint]=$id
    exec {query}< <(query_mode)
    queries[id]=$query
  done
  for id in "${!servers[@]}"; do read -r "modes[$id]" <&"${queries[id]}"; done

  # The play may have edited the file, so only the running server can say that it is standalone.
  if [[ ${modes[self]} == standalone ]]; then echo standalone; exit; fi
  [[ ${modes[*]} == *[a-z]* ]] || fail "$(cat <&"${queries[self]}")"
  ((listed)) || fail "the configuration lists no servers, but the running server belongs to an ensemble"
  [[ -r $myid ]] || fail "cannot read $myid"

  echo "cluster: $zookeeper_ensemble"
  echo "self: server.$self"
  for id in "${!servers[@]}"; do
    parse_server "$id"
    # A change of role in the file takes effect only with the restart.
    [[ ${modes[id]} != leader && ${modes[id]} != follower ]] || voter=true
    echo "member: server.$id"
    is_loopback "$host" || echo "address: $host"
    echo "voter: $voter"
    # A server that is still standalone has yet to join, as while an ensemble is being installed.
    [[ -z ${modes[id]} || ${modes[id]} == standalone ]] || echo "mode: ${modes[id]}"
  done
keys:
  listed: {voter: bool}
  answer: {mode: text}
healthy: m.mode in ['leader', 'follower', 'observer']
leader: m.mode == 'leader'
disconnects: true
spare:
  a majority of the voters remains: >-
    2 * size(rest.filter(m, m.mode != 'observer')) > size(members.filter(m, m.voter))
