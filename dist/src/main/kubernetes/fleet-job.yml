# Patches a fleet of etcd clusters, with one shard in each pod of an Indexed Job. See docs/reference/fleet.md.
#
# It needs Kubernetes 1.33 or later, the image from rappel-VERSION-linux-ARCH.oci.tar, and:
#   kubectl create configmap rappel-inventory --from-file=fleet.yml
#   kubectl create secret generic rappel-ssh --from-file=id_ed25519 --from-file=known_hosts
#   a ReadWriteMany claim rappel-work that supports file locks, is writable for user 65532, and holds etcd.tar.gz
#
# The Job's name is the name of the run, so give each new rollout a new one.
apiVersion: batch/v1
kind: Job
metadata:
  name: etcd-patch-1
spec:
  completionMode: Indexed
  completions: 3 # the N of --shard
  parallelism: 3
  # No maxFailedIndexes: exceeding it would kill running pods. Rappel keeps the failure budget itself.
  backoffLimitPerIndex: 6
  # The pod of a lost node is replaced only after the node has the out-of-service taint.
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
      # An evicted pod has stopped at a safe point, and its retry continues.
      - action: Ignore
        onPodConditions:
          - type: DisruptionTarget
      # These are results; a retry would not change them.
      - action: FailIndex
        onExitCodes:
          operator: In
          values: [3, 4, 5, 7, 8, 9, 64, 65]
  template:
    spec:
      restartPolicy: Never
      # Longer than the slowest restart of a member (etcd_start_deadline) and its rollback.
      terminationGracePeriodSeconds: 900
      # SSH comes from the node's address. Remove this if the pod network reaches the hosts.
      hostNetwork: true
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
      containers:
        - name: rappel
          image: localhost/rappel:0.1.0
          imagePullPolicy: Never
          workingDir: /work # snapshots go to backups/ in it
          args:
            - run
            - etcd-patch
            - --yes
            - --inventory=/inventory/fleet.yml
            - --extra-vars=etcd_archive=/work/etcd.tar.gz
            - --each=cluster
            - --name=$(JOB_NAME)
            - --shard=$(INDEX)/3
            - --waves=1,10%,100%
            - --parallel=20
            - --max-failed=2
            - --wave-soak=10m
          env:
            - name: JOB_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['batch.kubernetes.io/job-name']
            - name: INDEX
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-completion-index']
            - name: RAPPEL_STATE
              value: /work/state
            - name: RAPPEL_CACHE
              value: /tmp/cache
          resources:
            requests:
              cpu: 250m
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: work, mountPath: /work}
            - {name: inventory, mountPath: /inventory, readOnly: true}
            - {name: ssh, mountPath: /home/rappel/.ssh, readOnly: true}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: work
          persistentVolumeClaim:
            claimName: rappel-work
        - name: inventory
          configMap:
            name: rappel-inventory
        - name: ssh
          secret:
            secretName: rappel-ssh
            defaultMode: 0440
        - name: tmp
          emptyDir: {}
