# Warns about tools that would restore a member's previous image. Needs `binary` and `replacement`.

- name: Reminder to pin the image in kubeadm
  debug:
    msg: >-
      the next kubeadm upgrade will overwrite the image in the manifest: set etcd.local.imageTag in its
      ClusterConfiguration
  when: binary.runs_as == 'static_pod' && replacement.changed

- name: Reminder to pin the container image
  debug:
    msg: >-
      a tool that writes the unit or its script, such as Kubespray, will restore the previous image: set the new one
      there too
  when: binary.runs_as == 'container' && replacement.changed
