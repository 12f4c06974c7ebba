# Certifies an objective in simulation, in twenty pods without privileges:
#   kubectl create configmap objective --from-file objective.yaml
#   kubectl apply -f kubernetes-simulated.yml
# Needs Kubernetes 1.29 or later, the image of docker/kubernetes/job-image, and a volume claim
# `certification` that all pods can write to. A restarted pod resumes its shard.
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
      securityContext: { fsGroup: 65532 }
      containers:
        - name: trials
          image: registry.example.com/ordeal-job:2.0.0
          workingDir: /certification
          env:
            # The same for all pods. Change it for each certification.
            - name: SEED
              value: "20270101"
          command: ["bash", "-c"]
          args:
            - |
              exec /opt/java/bin/java -Dordeal.home=/opt/ordeal -cp '/opt/ordeal/own/*:/opt/ordeal/lib/*' dev.ordeal.cli.Ordeal \
                certify /objective/objective.yaml --world simulated \
                --shard "$((JOB_COMPLETION_INDEX + 1))/20" --seed "$SEED" --folder "shard-$JOB_COMPLETION_INDEX"
          resources:
            requests: { cpu: "1", memory: 1Gi }
          volumeMounts:
            - { name: objective, mountPath: /objective }
            - { name: certification, mountPath: /certification }
      volumes:
        - name: objective
          configMap: { name: objective }
        - name: certification
          persistentVolumeClaim: { claimName: certification }
