# Has an image lie ready on a host. $1 the image, $2 an archive with it, or nothing to get it from its registry
cri inspecti -q "$1" > /dev/null 2>&1 && exit
if [ -z "$2" ]; then
  said=$(cri pull "$1" 2>&1) && exit
  echo "the image $1 cannot be pulled: give it with -e etcd_image_archive=FILE, as docker save writes it"
  printf '%s\n' "$said" | tail -n 1
  exit 1
fi
command -v ctr > /dev/null || { echo "archives are loaded into containerd only; load $1 with the tools of this host's container runtime"; exit 1; }
# It unpacks with its own snapshotter, which need not be the one that the kubelet's containers have.
how=$(containerd config dump 2>/dev/null | sed -n 's/^ *snapshotter = "\(.*\)"/\1/p' | head -n 1)
ctr -n k8s.io images import ${how:+--snapshotter "$how"} "$2" || exit
cri inspecti -q "$1" > /dev/null 2>&1 || { echo "there is no $1 in the archive"; exit 1; }
