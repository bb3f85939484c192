{{- $geth := .Values.geth }}
{{- $container := list $geth.image (dict "image" (dict "pullPolicy" "IfNotPresent") "resources" $geth.resources) }}
{{- $services := include "superblock.services" . | fromJson }}
{{- range $name, $client := include "superblock.clients" (list . $services) | fromJson }}
{{- $host := include "superblock.nameOf" (list $ $name) }}
{{- $selector := include "superblock.selector" (list $ $name) | fromYaml }}
---
apiVersion: v1
kind: Service
{{ include "superblock.metadata" (list $ $name) }}
spec:
  selector: {{ toJson $selector }}
  ports:
    - { name: rpc, port: 8545, targetPort: rpc, protocol: TCP }
    - { name: authrpc, port: 8551, targetPort: authrpc, protocol: TCP }
---
apiVersion: apps/v1
kind: StatefulSet
{{ include "superblock.metadata" (list $ $name) }}
spec:
  replicas: 1
  serviceName: {{ $host }}
  podManagementPolicy: Parallel
  selector: { matchLabels: {{ toJson $selector }} }
  # The template holds no version of ours, so a new release of Superblock leaves geth running.
  template:
    metadata:
      labels: {{ toJson $selector }}
    spec: {{- include "superblock.pod" (list $ $.Values.defaults) | nindent 6 }}
      serviceAccountName: {{ include "superblock.fullname" $ }}
      # geth writes its caches to disk when it stops.
      terminationGracePeriodSeconds: 120
      initContainers:
        - name: genesis {{- include "superblock.container" $container | nindent 10 }}
          workingDir: /var/lib/geth
          command:
            - sh
            - -ec
            - |
              [ ! -e initialized ] || exit 0
              geth --datadir=data init --state.scheme=hash /etc/superblock/keys/{{ .genesis }}
              : > initialized
          volumeMounts: &mounts
            - { name: data, mountPath: /var/lib/geth }
            - { name: keys, mountPath: /etc/superblock/keys, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      containers:
        - name: geth {{- include "superblock.container" $container | nindent 10 }}
          workingDir: /var/lib/geth
          command: [geth]
          # docs/rollups/sequencer.md explains these options.
          args:
            - --datadir=data
            - --networkid={{ .chain }}
            - --authrpc.jwtsecret=/etc/superblock/keys/{{ .jwt }}
            - --cache={{ int $geth.cacheMiB }}
            - --http.addr=0.0.0.0
            - --http.vhosts={{ $host }}
            - --ws.addr=0.0.0.0
            - --ws.port=8545
            - --authrpc.addr=0.0.0.0
            - --authrpc.vhosts={{ $host }}
            - --http
            - --http.api=eth,net,web3,debug,txpool,testing
            - --ws
            - --ws.api=eth,net,web3
            - --rpc.http-body-limit=32
            - --syncmode=full
            - --state.scheme=hash
            - --gcmode=archive
            - --miner.gaslimit=60000000
            - --miner.gasprice=1
            - --miner.recommit=200ms
            - --blobpool.datacap=1
            - --history.logs.disable
            - --cache.noprefetch
            - --nodiscover
            - --maxpeers=0
            - --nat=none
            - --port=0
            - --ipcdisable
            - --verbosity=2
          ports:
            - { name: rpc, containerPort: 8545, protocol: TCP }
            - { name: authrpc, containerPort: 8551, protocol: TCP }
          # geth responds to an empty GET with 200. After a kill it may repair its database for a long time.
          startupProbe: { httpGet: { path: /, port: rpc }, periodSeconds: 2, timeoutSeconds: 3, failureThreshold: 900 }
          livenessProbe: { httpGet: { path: /, port: rpc }, timeoutSeconds: 10, failureThreshold: 6 }
          readinessProbe: { httpGet: { path: /, port: rpc }, periodSeconds: 3, timeoutSeconds: 10 }
          volumeMounts: *mounts
      volumes:
        - {{ include "superblock.keysVolume" (list $ "keys" (list .genesis .jwt)) }}
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $geth.storage }} } }
        {{- with $geth.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
{{- end }}
