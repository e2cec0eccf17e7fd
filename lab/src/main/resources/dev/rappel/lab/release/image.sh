# shellcheck shell=sh
# Writes an etcd image in the format of docker save. Docker is not involved, because it may have the real image under
# the same name. $1 the image's name, $2 its architecture, $3 the directory of the release, $4 the archive
set -eu
mkdir -p "${4%/*}"
work=$(mktemp -d "$4.XXXXXX")
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p root/usr/local/bin
for binary in etcd etcdctl etcdutl; do
  [ ! -e "$3/$binary" ] || install -m 755 "$3/$binary" root/usr/local/bin/
done
# Debian's build of etcd is dynamically linked.
ldd "$3/etcd" 2>/dev/null | grep -o '/[^ ]*' | while read -r library; do install -D "$library" "root$library"; done
tar -c -f layer.tar --owner=0 --group=0 --mode=0755 -C root .
cat >config.json <<JSON
{
  "architecture": "$2",
  "os": "linux",
  "created": "$(date -u +%Y-%m-%dT%H:%M:%SZ)",
  "config": {"Env": ["PATH=/usr/local/bin"], "Cmd": ["/usr/local/bin/etcd"]},
  "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d ' ' -f 1)"]}
}
JSON
printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]\n' "$1" >manifest.json
tar -c -f image.tar manifest.json config.json layer.tar
mv image.tar "$4"
