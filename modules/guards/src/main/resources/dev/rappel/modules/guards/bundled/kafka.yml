service: kafka
description: Apache Kafka in KRaft mode, with combined or separate brokers and controllers
process: '^kafka\.Kafka$'
units: [kafka.service, kafka-controller.service, confluent-kafka.service, confluent-server.service, confluent-kcontroller.service]
variables:
  kafka_listener: {}
  kafka_java: {}
  kafka_client_config: {}
  kafka_sasl_mechanism: {}
  kafka_username: {}
  kafka_password: {secret: true}
probe: |
  set -o pipefail
  fail() { echo "$*" >&2; exit 1; }
  type -P awk >/dev/null || fail "awk is not installed"

  # The server's command line is: java OPTION... kafka.Kafka FILE [--override KEY=VALUE]...
  cd "/proc/$PID/cwd" || exit
  mapfile -d '' argv <"/proc/$PID/cmdline"
  classpath=$(tr '\0' '\n' <"/proc/$PID/environ" | sed -n 's/^CLASSPATH=//p')
  for ((main = 1; main < ${#argv[@]}; main++)); do
    case ${argv[main]} in
      -cp | -classpath | --class-path) classpath=${argv[main + 1]} ;;
      kafka.Kafka) break ;;
    esac
  done
  config=${argv[main + 1]}
  properties=$(sed -e 's/\r$//' "$config" | sed -e '/^\s*[#!]/d' -e ':join' -e '/\\$/ { N; s/\\\n\s*//; b join }')
  properties+=$(printf '\n%s' "${argv[@]:main + 2}" | sed 's/^--override=//')

  # setting KEY [DEFAULT]: the value in the server's configuration.
  setting() {
    local value
    value=$(echo "$properties" | sed -n "s/^\s*${1//./\\.}\s*[=: ]\s*//p" | sed -n '$ { s/\\:/:/g; s/\s*$//; p }')
    echo "${value:-${2-}}"
  }

  # of_listener LIST: the value for $listener in a list of NAME:VALUE.
  of_listener() { echo "${1// /}" | tr , '\n' | sed -n "s/^$listener://Ip" | sed -n 1p; }

  roles=$(setting process.roles) hint=
  if [[ ! $roles && $(setting zookeeper.connect) ]]; then
    fail "this broker runs in ZooKeeper mode, and the guard supports only KRaft"
  elif [[ $roles = *broker* ]]; then
    bootstrap=--bootstrap-server
    listener=${kafka_listener:-$(setting inter.broker.listener.name "$(setting security.inter.broker.protocol PLAINTEXT)")}
    mechanism=$(setting sasl.mechanism.inter.broker.protocol)
  elif [[ $roles = *controller* ]]; then
    bootstrap=--bootstrap-controller
    # Kafka reports the missing permission as a timeout.
    hint="a dedicated controller requires metadata.version 3.7 or later and, with ACLs, Alter on the cluster"
    listener=$(setting controller.listener.names | cut -d, -f1 | tr -d ' ')
    mechanism=$(setting sasl.mechanism.controller.protocol)
  else
    fail "process.roles in $config names neither broker nor controller"
  fi
  [[ $listener =~ ^[A-Za-z0-9_.-]+$ ]] || fail "$config names no valid listener; check kafka_listener"
  mechanism=${kafka_sasl_mechanism:-$mechanism}
  protocol=$(of_listener "$(setting listener.security.protocol.map),SSL:SSL,SASL_SSL:SASL_SSL,SASL_PLAINTEXT:SASL_PLAINTEXT")
  endpoint=$(of_listener "$(setting advertised.listeners),$(setting listeners PLAINTEXT://:9092)")
  [[ $endpoint =~ ^//(.*):([0-9]+)$ ]] || fail "$config has no listener named $listener; check kafka_listener"
  host=${BASH_REMATCH[1]} port=${BASH_REMATCH[2]}
  case $host in '' | 0.0.0.0 | '[::]') host=$(hostname -f 2>/dev/null || uname -n) ;; esac
  if [[ $protocol = SASL_* && ! $kafka_username$kafka_client_config ]]; then
    fail "the listener $listener requires SASL; set kafka_username and kafka_password, or kafka_client_config"
  fi
  [[ ! $kafka_client_config || -r $kafka_client_config ]] || fail "cannot read $kafka_client_config (kafka_client_config)"

  # After a crash, the ISRs list a broker until its old session expires. It only serves requests once it has registered
  # again and is unfenced, so bootstrapping from this node alone keeps a stale ISR from counting.
  timeout 3 bash -c ": <>\"/dev/tcp/\$0/\$1\"" "${host//[][]/}" "$port" 2>/dev/null ||
    fail "Kafka does not accept connections on $host:$port"

  # The server holds a lock in each of its log directories.
  mapfile -t log_dirs < <(find "/proc/$PID/fd" -lname '*/.lock' -printf '%l\n' 2>/dev/null | sed 's,/\.lock$,,')
  ((${#log_dirs[@]})) || fail "process $PID has no open log directory"
  sed -n -e 's/^cluster\.id=/cluster: /p' "${log_dirs[0]}/meta.properties"
  self=$(sed -n 's/^node\.id=//p' "${log_dirs[0]}/meta.properties")
  echo "self: $self"

  # An upgrade may have replaced the JDK or the jars under the running server, so use what is in their place now.
  java=$(readlink "/proc/$PID/exe")
  java=${java% (deleted)}
  [[ -x $java ]] || java=${argv[0]}
  # Without a logging backend, the tools start a fifth faster.
  classpath=$(echo "$classpath" | tr : '\n' | sed -E 's,([^/]*\.jar|\*)$,*.jar,' | awk 'NF && !seen[$0]++' |
    while read -r pattern; do compgen -G "$pattern" || true; done |
    sed -E '/(log4j-slf4j|slf4j-reload4j|slf4j-log4j)[^/]*$/d' | paste -sd:)
  jvm_options=(-Xms32m -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData
    -XX:+IgnoreUnrecognizedVMOptions -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -cp "$classpath")

  # The server's user may be able to modify those files, so root must not execute them.
  as_server=(env -i "PATH=$PATH")
  if ((EUID == 0)); then
    ids() { awk -v key="$1:" -v OFS=, '$1 == key { $1 = ""; print substr($0, 2) }' "/proc/$PID/status"; }
    uid=$(ids Uid) gid=$(ids Gid) groups=$(ids Groups)
    as_server+=(setpriv --reuid "${uid%%,*}" --regid "${gid%%,*}" --groups "${groups:-${gid%%,*}}")
  fi

  # New jars may need a newer Java than the running server has, so use the first one that can load them.
  mapfile -t javas < <(type -P -- "$java" "$kafka_java" "${argv[0]}" java /usr/lib/jvm/*/bin/java |
    xargs -rd '\n' readlink -f | awk '!seen[$0]++')
  for candidate in "${javas[@]}"; do
    if ((${#javas[@]} == 1)) || "${as_server[@]}" timeout 20 "$candidate" "${jvm_options[@]}" \
      org.apache.kafka.tools.TopicCommand --version </dev/null &>/dev/null; then
      java=$candidate
      break
    fi
  done

  # Escapes text for a quoted JAAS value inside a properties file.
  escape() {
    local LC_ALL=C.UTF-8 text=${1//\\/\\\\} i
    text=${text//\"/\\\"}
    for ((i = 0; i < ${#text}; i++)); do printf '\\u%04x' "'${text:i:1}"; done
  }

  # Later lines override earlier ones.
  client_properties() {
    local module=scram.ScramLoginModule
    echo "security.protocol=${protocol:-PLAINTEXT}"
    [[ ! $mechanism ]] || echo "sasl.mechanism=$mechanism"
    [[ ! $kafka_client_config ]] || { cat "$kafka_client_config"; printf '\n\n'; }
    if [[ $kafka_username ]]; then
      [[ $mechanism = SCRAM-* ]] || mechanism=PLAIN module=plain.PlainLoginModule
      echo "sasl.mechanism=$mechanism"
      echo "sasl.jaas.config=org.apache.kafka.common.security.$module required" \
        "username=\"$(escape "$kafka_username")\" password=\"$(escape "${kafka_password-}")\";"
    fi
    printf '%s\n' request.timeout.ms=10000 default.api.timeout.ms=30000 socket.connection.setup.timeout.ms=6000
  }

  # tool CLASS ARGUMENT...: runs one of Kafka's tools against this node. The properties arrive through a pipe, which `cat`
  # recreates because the server's user cannot open one that belongs to root.
  tool() {
    local output
    if ! output=$(client_properties | "${as_server[@]}" timeout 55 sh -c 'cat | "$@"' sh "$java" "${jvm_options[@]}" \
      "org.apache.kafka.tools.$1" "$bootstrap" "$host:$port" --command-config /dev/stdin "${@:2}" 2>&1); then
      output=$(echo "$output" | awk '!/^SLF4J|VM warning/ && NF && !printed++')
      fail "$1 failed on $host:$port: ${output:-timed out}${hint:+ ($hint)}"
    fi
    echo "$output"
  }

  # The start time of a process is in hundredths of a second since the boot.
  age=$(awk 'NR == 1 { uptime = $1 } NR == 2 { printf "%.0f", uptime * 1000 - $22 * 10 }' /proc/uptime "/proc/$PID/stat")

  exec {quorum_output}< <(tool MetadataQuorumCommand describe --replication)
  stored='' topics=''
  if [[ $roles = *broker* ]]; then
    stored=$(find -H "${log_dirs[@]}" -mindepth 1 -maxdepth 1 -type d -printf '%f\n' | sed -En 's/^(.+)-[0-9]{1,9}$/Stored: \1/p')
    topics=$(tool TopicCommand --describe)
  fi
  quorum=$(cat <&"$quorum_output")
  [[ $quorum ]] || exit 1

  printf '%s\n' "$stored" "$topics" "$quorum" |
    summarize "$self" "$roles" "$(setting controller.quorum.voters)" "$(setting controller.quorum.fetch.timeout.ms 2000)" "$age"
functions: |
  # summarize NODE_ID ROLES VOTERS MAX_LAG_MS AGE_MS: turns the tools' output into members and replica sets.
  summarize() {
    awk -F ' *\t' -v self="$1" -v roles="$2" -v voters="$3" -v max_lag="$4" -v age="$5" '
      function fail(message) { print message > "/dev/stderr"; exit 1 }
      function field(name,  i) {
        for (i = 1; i <= NF; i++) if (index($i, name ": ") == 1) return substr($i, length(name) + 3)
        return ""
      }
      function contains(list, id) { return index("," list ",", "," id ",") > 0 }
      function add_member(id) { if (!(id in known)) { known[id]; members[++member_count] = id } }

      /^Stored: / { stored[field("Stored")] }

      # Configs includes the defaults of the brokers, unless they are the built-in ones.
      /^Topic: / {
        described[field("Topic")]
        min_isr = match($0, /[ ,]min\.insync\.replicas=[0-9]+/) ? substr($0, RSTART + 21, RLENGTH - 21) + 0 : 1
      }

      # Partitions with the same replicas and minimum are one replica set. Replicas that a reassignment is adding do not count.
      /^\tTopic: / {
        isr = field("Leader") == "none" ? "" : field("Isr")
        adding = field("Adding Replicas")
        count = split(field("Replicas"), replicas, ",")
        size = 0
        for (i = 1; i <= count; i++) {
          id = replicas[i]
          if (contains(adding, id)) continue
          add_member(id)
          if (!contains(isr, id)) out_of_sync[id]++
          for (j = ++size; j > 1 && sorted[j - 1] > id; j--) sorted[j] = sorted[j - 1]
          sorted[j] = id
        }
        ids = ""
        for (i = 1; i <= size; i++) ids = ids (i > 1 ? "," : "") "\"" sorted[i] "\""
        # A partition with no more replicas than its minimum could never spare one, so it needs all the others.
        if (size <= min_isr && contains(isr, self) && !(field("Topic") in unavailable)) {
          unavailable[field("Topic")]
          if (++unavailable_count <= 3) unavailable_names = unavailable_names (unavailable_count > 1 ? ", " : "") field("Topic")
        }
        replica_sets["{\"replicas\":[" ids "],\"needed\":" (min_isr < size ? min_isr : size - 1) "}"]
      }

      # The columns of the quorum table depend on the version. A node with a new disk is listed twice: as a voter that is gone,
      # and then as an observer.
      $1 == "NodeId" { for (i = 1; i <= NF; i++) column[$i] = i }
      "Status" in column && $column["Status"] ~ /^(Leader|Follower|Observer)$/ {
        id = $1
        status = tolower($column["Status"])
        # A pure controller cannot see ISRs, so it does not judge brokers.
        if (status == "observer" && roles !~ /broker/ && id != self) next
        if (id in role && (role[id] != "observer" || fetched[id] > $column["LastFetchTimestamp"] + 0)) next
        add_member(id)
        role[id] = status
        fetched[id] = $column["LastFetchTimestamp"] + 0
        caught_up[id] = $column["LastCaughtUpTimestamp"] + 0
        if (status == "leader") now = caught_up[id]
      }

      END {
        if (now <= 0) fail("the controller quorum has no leader")
        # Kafka silently omits the topics that a principal may not describe.
        for (topic in stored) if (topic != "__cluster_metadata" && !(topic in described))
          fail("the topic " topic " is stored on this broker but was not listed; allow Describe and DescribeConfigs on all topics")

        if (unavailable_count) print "plan_outage: kafka rejects writes with acks=all to " unavailable_names \
          (unavailable_count > 3 ? " and " unavailable_count - 3 " more topics" : "") \
          " while this broker is down, because a partition has no more replicas than min.insync.replicas"

        printf "replica_sets: ["
        for (set in replica_sets) printf "%s%s", (printed++ ? "," : ""), set
        print "]"

        for (i = split(voters, voter, / *, */); i > 0; i--) {
          split(voter[i], parts, "@")
          sub(/:[0-9]+$/, "", parts[2])
          gsub(/\[|\]/, "", parts[2])
          address[parts[1]] = parts[2]
        }
        add_member(self)
        for (i = 1; i <= member_count; i++) {
          id = members[i]
          print "member: " id
          if (id in address) print "address: " address[id]
          print "voter: " (id in role && role[id] != "observer" ? "true" : "false")
          if (!(id in role) || now - fetched[id] >= max_lag) continue
          print "role: " role[id]
          # The leader remembers the fetches of this node from before its restart. A virtualized uptime makes the age negative.
          lag = now - caught_up[id]
          print "caught_up: " (lag < max_lag && (id != self || age < 0 || lag < age) ? "true" : "false")
          print "out_of_sync: " out_of_sync[id] + 0
        }
      }'
  }
keys:
  out: {replica_sets: json}
  listed: {voter: bool}
  answer: {role: text, caught_up: bool, out_of_sync: int}
healthy: m.caught_up && m.out_of_sync == 0
leader: m.role == 'leader'
spare:
  # A healthy broker is in the ISR of all its partitions. The outer all() only binds `up`, so that it is computed once.
  every partition keeps min.insync.replicas: >-
    [rest.map(m, m.name)].all(up, out.replica_sets.all(s,
      !(self.name in s.replicas) || size(s.replicas.filter(r, r in up)) >= s.needed))
  a majority of the controllers remains: >-
    !self.voter || 2 * size(rest.filter(m, m.voter)) > size(members.filter(m, m.voter))
permanent_id: true
spare_timeout: 5m
start_deadline: 30m
