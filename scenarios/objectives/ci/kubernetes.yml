# Certifies an objective in twenty pods, five at a time:
#   kubectl apply -f kubernetes.yml
# Needs Kubernetes 1.29 or later; an image with the docker client and Ordeal's archive unpacked in /ordeal; a
# volume claim `certification` that all pods can write to; and nodes that allow privileged pods, since
# each pod runs its own container engine. A restarted pod resumes its shard.
# Each pod builds Ordeal's images, unless the volume has those of the same version:
#   docker save $(docker images --format '{{.Repository}}:{{.Tag}}' 'ordeal/*') >/certification/images.tar
# Simulated shards need no privileges; see kubernetes-simulated.yml.
# Afterwards, with the volume mounted: ./ordeal merge /certification/shard-* --into /certification/joined
apiVersion: batch/v1
kind: Job
metadata:
  name: certify
spec:
  completionMode: Indexed
  completions: 20
  parallelism: 5
  backoffLimitPerIndex: 3
  # A shard that refutes a promise is complete.
  podFailurePolicy:
    rules:
      - action: FailIndex
        onExitCodes: { containerName: trials, operator: In, values: [1] }
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      # Allows the current trial to complete.
      terminationGracePeriodSeconds: 90
      initContainers:
        - name: engine
          image: docker:28-dind
          restartPolicy: Always
          # Keep `dockerd` first. If an option comes first, the image adds a TCP listener, which
          # would open this privileged engine to the cluster's network.
          args: ["dockerd", "--host=unix:///run/engine/docker.sock"]
          # PostgreSQL, etcd and the proxies run in this container; their volumes are in memory.
          resources:
            requests:
              cpu: "2"
              memory: 4Gi
          securityContext:
            privileged: true
          startupProbe:
            exec:
              command: ["docker", "--host=unix:///run/engine/docker.sock", "version"]
            periodSeconds: 2
            failureThreshold: 60
          volumeMounts:
            - name: engine
              mountPath: /run/engine
            - name: images
              mountPath: /var/lib/docker
      containers:
        - name: trials
          image: registry.example.com/ordeal:latest
          workingDir: /ordeal
          env:
            - name: DOCKER_HOST
              value: unix:///run/engine/docker.sock
            # The same for all pods. Change it for each certification.
            - name: SEED
              value: "20270101"
          command: ["bash", "-c"]
          args:
            - |
              [ ! -e /certification/images.tar ] || docker load --input /certification/images.tar
              exec ./ordeal certify scenarios/objectives/power-loss.yaml --shard "$((JOB_COMPLETION_INDEX + 1))/20" --seed "$SEED" --folder "/certification/shard-$JOB_COMPLETION_INDEX"
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
          volumeMounts:
            - name: engine
              mountPath: /run/engine
            - name: certification
              mountPath: /certification
      volumes:
        - name: engine
          emptyDir: {}
        - name: images
          emptyDir: {}
        - name: certification
          persistentVolumeClaim:
            claimName: certification
