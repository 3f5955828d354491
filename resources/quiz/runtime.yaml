memory-limit:
  question: A container's program keeps taking memory, far beyond its limit. The node has plenty free. What happens?
  answer: The program is killed
  wrong:
    The program is slowed down: That is how a CPU limit works. Memory cannot be throttled.
    It keeps the free memory: A container may stay above its request, but not above its limit.
  explanation: The kill need not come at once, but free memory on the node does not prevent it. The container ends as `OOMKilled`.
  source: tasks/configure-pod-container/assign-memory-resource/#exceed-a-container-s-memory-limit
  competency: Containerization
  lesson: questions/requests-or-limits
  setup: |
    kubectl run hungry --image=polinux/stress --restart=Never --dry-run=client -o yaml --command -- stress --vm 1 --vm-bytes 200M --vm-hang 1 |
      kubectl set resources --local -f - --limits=memory=100Mi -o yaml > needs-200-limit-100.yaml
  run: kubectl apply -f needs-200-limit-100.yaml
  wait: 30
  look: kubectl get pods
  proof: shown 'hungry .*OOMKilled'

files-after-restart:
  question: A container writes a file, outside any volume. It then exits, and is restarted in the same pod. Where is the file?
  answer: Gone, with the old container
  wrong:
    There, in the pod's own storage: That holds for an `emptyDir` volume.
    There, as a layer of the image: A running container never changes its image.
  explanation: A restart makes a new container from the image. Only volumes outlast it.
  source: concepts/storage/volumes/
  competency: Storage
  lesson: tour/10-configuration
  setup: |
    pod writer
    kubectl exec writer -- touch /note
  run: kubectl exec writer -- sh -c 'ls /note; nginx -s stop'
  wait: 20
  look: kubectl exec writer -- ls /note
  proof: same_pods && shown '^/note$' 1 && shown 'No such file'

shared-network:
  question: A pod has the containers `server` and `client`. At which host name does `client` reach a port of `server`?
  answer: At `localhost`
  wrong:
    At `server`: That works in Docker Compose. Kubernetes gives containers no DNS names.
    At none, without a Service: A Service is for reaching other pods.
  explanation: The containers of a pod share one network namespace, and so one address and one set of ports.
  source: concepts/workloads/pods/#pod-networking
  competency: Containerization
  lesson: tour/07-runtime
  setup: |
    cat > pair.yaml <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: pair}
    spec:
      containers:
      - {name: client, image: busybox, command: [sleep, infinity]}
      - {name: server, image: nginx}
    EOF
  run: kubectl apply -f pair.yaml
  wait: 20
  look: kubectl exec pair -c client -- sh -c 'wget -qO- localhost | grep title; wget -qO- server'
  proof: shown 'Welcome to nginx' 1 && shown "bad address 'server'"
