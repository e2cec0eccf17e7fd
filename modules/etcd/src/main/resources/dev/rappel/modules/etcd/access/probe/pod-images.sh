# shellcheck shell=sh disable=SC2154 # the variables are those of pods.sh
# The etcd images of a node. Since Kubernetes 1.32 a node may have no crictl; containerd's ctr is used then.

# Each line holds an image that Rappel has staged or replaced, and its etcd version; the latest is last.
image_versions=$drafts/image-versions

# Prints the etcd version of an image. A name with only a digest has none, unless it was recorded.
version_of() {
  tag=${1%%@*} tag=${tag##*/}
  case $tag in *:*) tag=${tag#*:} tag=${tag#v} ;; esac
  case $tag in
  [0-9]*.[0-9]*.[0-9]*) echo "${tag%%[!0-9.]*}" ;;
  *) tac "$image_versions" 2>/dev/null | while read -r recorded version _; do
    if [ "$recorded" = "$1" ]; then echo "$version" && break; fi
  done ;;
  esac
}

# $1 an image, $2 its etcd version
record_version() { mkdir -p "$drafts" && echo "$1 $2" >> "$image_versions"; }

# Prints an image's name without tag and digest.
repository_of() {
  repository=${1%%@*}
  case ${repository##*/} in *:*) repository=${repository%:*} ;; esac
  echo "$repository"
}

# Prints the name under which containerd stores an image.
qualified() {
  case $1 in *@*) set -- "$(repository_of "$1")@${1#*@}" ;; esac
  case $1 in
  */*) case ${1%%/*} in *[.:]* | localhost) echo "$1" ;; *) echo "docker.io/$1" ;; esac ;;
  *) echo "docker.io/library/$1" ;;
  esac
}

has_crictl() { command -v crictl > /dev/null; }

# Runs crictl or ctr against the kubelet's runtime. $1 the timeout in seconds, or 0 for none
cri() {
  seconds=$1 endpoint=$(kubelet_setting containerRuntimeEndpoint)
  shift
  timeout "$seconds" crictl ${endpoint:+-r "$endpoint"} "$@"
}
containerd_cli() {
  seconds=$1 endpoint=$(kubelet_setting containerRuntimeEndpoint)
  shift
  timeout "$seconds" ctr ${endpoint:+-a "${endpoint#unix://}"} -n k8s.io "$@"
}

has_image() {
  if has_crictl; then
    cri 60 inspecti -q "$1" > /dev/null 2>&1
  else
    containerd_cli 60 images ls -q 2>/dev/null | grep -qxF -- "$(qualified "$1")"
  fi
}

# Prints the tags that the node has of repository $1, as image names.
tags_of() {
  if has_crictl; then cri 60 images | sed 's/  */:/; s/ .*//'; else containerd_cli 60 images ls -q; fi 2>/dev/null |
    {
      stored=$(qualified "$1")
      while read -r listed; do case $listed in "$stored":*) printf '%s\n' "$1${listed#"$stored"}" ;; esac; done
    }
}

# Prints the first non-empty value of a setting in containerd's configuration. containerd 2 writes single quotes.
containerd_setting() { containerd config dump 2>/dev/null | sed -n "s/^ *$1 = [\"']\([^\"'][^\"']*\)[\"'].*/\1/p" | head -n 1; }

# Runs a command of ctr that contacts a registry, with containerd's proxy and mirrors, which ctr does not inherit.
# $1 the timeout, $2 and $3 the command, then its arguments
registry_cli() (
  daemon=$(systemctl show -p MainPID containerd 2>/dev/null)
  for variable in $(tr '\0' '\n' 2>/dev/null < "/proc/${daemon#*=}/environ" | grep -i '^\(https\?\|no\)_proxy=[^ ]*$'); do
    export "${variable?}"
  done
  hosts=$(containerd_setting config_path)
  seconds=$1 group=$2 command=$3
  shift 3
  containerd_cli "$seconds" "$group" "$command" ${hosts:+--hosts-dir "${hosts%%:*}"} "$@"
)
