# shellcheck shell=sh disable=SC2034,SC2154,SC3043 # ProbeScriptsTest checks the variables of the assembled scripts
# Describes the manifest and the images of a static pod.

# Sets next_manifest to the file with which the member starts next, and reports it under the path of the draft.
# live_manifest - BASE64 PATH   the kubelet's, or the parked one
# other_manifest - BASE64 PATH  another file there that mentions etcd
report_manifest() {
  local other
  for other in "$folder"/*; do
    if [ "$other" != "$manifest" ] && [ -f "$other" ] && grep -qsI etcd "$other"; then report_content other_manifest - "$other" "$other"; fi
  done
  next_manifest=$manifest reported_files=$reported_files$manifest$nl
  if draft_of "$manifest"; then next_manifest=$draft reported_files=$reported_files$draft$nl; fi
  fetched_files=$fetched_files$next_manifest$nl
  report_content live_manifest - "$manifest" "$manifest"
  report_content file manifest "$next_manifest" "$draft"
}

# Prints the latest recorded image of each version, if the node still has it.
recorded_images() {
  local image version seen=''
  tac "$image_versions" 2>/dev/null | while read -r image version _; do
    ! has_line "$seen" "$version" || continue
    seen=$seen$version$nl
    if has_image "$image"; then echo "$image"; fi
  done
}

# live_image VERSION NAME, next_image VERSION NAME   of the two manifests; VERSION may be empty
# node_image VERSION NAME   on the node: those of the same repository, and then the recorded ones
# replaced_image NAME       one that the member has run before
report_pod_images() {
  local image
  need tac
  image=$(image_of "$manifest")
  fact live_image "$(version_of "$image") $image"
  image=$(image_of "$next_manifest")
  fact next_image "$(version_of "$image") $image"
  for image in $(tags_of "$(repository_of "$image")"; recorded_images); do
    fact node_image "$(version_of "$image") $image"
  done
  file_facts replaced_image "$drafts/images"
}
