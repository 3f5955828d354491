deleted-replica:
  question: You delete the one pod of a Deployment. What is there a minute later?
  answer: A pod with a new name
  wrong:
    The same pod, with one restart: Containers restart. A deleted pod is gone for good.
    A Deployment with zero replicas: Deleting a pod does not change how many the Deployment wants.
  explanation: The ReplicaSet controller finds one pod fewer than it should have, and creates another from the template.
  source: concepts/workloads/controllers/replicaset/
  competency: Kubernetes Core Concepts
  lesson: tour/05-controllers
  inGuide: true
  setup: web 1
  run: kubectl delete pods -l app=web
  wait: 60
  look: kubectl get pods
  proof: new_names && shown '1/1 +Running +0 ' 1

controllers-stopped:
  question: The controller manager is stopped. You delete one pod of a Deployment. What replaces it?
  answer: Nothing in the cluster does
  wrong:
    The kubelet of the pod's node: The kubelet restarts containers. It creates no pods for a Deployment.
    The scheduler, on the best node: The scheduler places pods that exist already.
  explanation: The ReplicaSet controller replaces pods, and it runs in the controller manager. Until that is back, even the counts stay at two.
  source: concepts/overview/components/
  competency: Troubleshooting
  lesson: tour/05-controllers
  changesCluster: true
  setup: |
    web 2
    stop kube-controller-manager
  run: kubectl delete $(kubectl get pods -o name | head -1)
  wait: 60
  look: kubectl get pods
  picture: cluster
  proof: shown '^web-' 1 && equals 2 deployment/web .spec.replicas

bare-pod:
  question: You start a pod with `kubectl run`, and later delete it. Its `restartPolicy` is `Always`. What happens next?
  answer: The pod is gone for good
  wrong:
    The kubelet starts it again: The restart policy is about the containers of a pod that still exists.
    A controller makes a new one: '`kubectl run` creates a pod without an owner, so no controller misses it.'
  explanation: Only an owner, such as a Deployment's ReplicaSet, replaces a pod.
  source: concepts/workloads/controllers/replicaset/#bare-pods
  competency: Kubernetes Core Concepts
  lesson: questions/pod-or-deployment
  shownIn: tasks/first-deployment
  setup: |
    pod solo
    equals Always pod/solo .spec.restartPolicy
  run: kubectl delete pod solo
  wait: 60
  look: kubectl get pods
  proof: shown 'No resources found'

relabelled-pod:
  question: A Deployment has two pods. You change a label that it selects by, on one of them. What happens?
  answer: That pod stays, and a third one is created
  wrong:
    That pod is deleted, and then replaced: The ReplicaSet lets the pod go. It does not delete what it no longer selects.
    That pod gets its old label back: A template is used to create pods, and never to correct them.
  explanation: A ReplicaSet counts the pods that match its selector. It releases the relabelled one, and makes up the number.
  source: concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset
  competency: Debugging
  lesson: tasks/labels-selectors
  setup: web 2
  run: kubectl label $(kubectl get pods -o name | head -1) app=debug --overwrite
  wait: 20
  look: kubectl get pods -L app
  proof: same_containers && shown 'Running.* web$' 2 && shown 'Running.* debug$' 1

silent-node:
  question: A worker stops reporting to the control plane. With default settings, when are a Deployment's pods on it replaced?
  answer: After about six minutes
  wrong:
    After about a minute: The node is marked by then, but its pods tolerate that for five minutes more.
    After you delete the node: Pods of a Deployment are evicted and replaced without your help.
  explanation: The node is tainted as unreachable after 50 seconds of silence. Pods tolerate that taint for 300 seconds, in case it returns.
  source: concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
  competency: Administration
  lesson: incidents/node-down
  shownIn: tour/06-kubelet
  changesCluster: true
  setup: web_on node01 1
  run: ssh node01 systemctl stop kubelet
  wait: 420
  look: kubectl get pods
  proof: |
    shown Terminating 1 && shown '1/1 +Running' 1
    born=$(field pods '.items[*].metadata.creationTimestamp' --field-selector spec.nodeName=node02)
    between 300 390 $((420 - $(date +%s) + $(date -d "$born" +%s)))
