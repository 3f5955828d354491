load-balancer-without-cloud:
  question: In a cluster on your own machines, with nothing extra installed, you create a Service of type LoadBalancer. What do you get?
  answer: A Service that lacks an external IP
  wrong:
    A Service with a node's IP as its external IP: Nothing in Kubernetes itself fills in that address.
    An error that says that the type is unsupported: The API server does not know whether a controller will act on an object.
  explanation: The cloud controller manager creates load balancers. Without one the address stays `<pending>`, though the cluster IP and node port work.
  source: concepts/services-networking/service/#loadbalancer
  competency: Networking
  lesson: questions/external-ip-pending
  shownIn: tour/09-cloud
  setup: web 1
  run: kubectl expose deployment web --name=public --port=80 --type=LoadBalancer
  wait: 60
  look: kubectl get service public
  picture: cluster
  proof: shown 'LoadBalancer .*<pending>' && responds public 80

deleted-load-balancer:
  question: In a cloud, you delete a Service of type LoadBalancer. What removes the load balancer?
  answer: The cloud controller manager
  wrong:
    Nothing does, so you have to: The Service is not even removed until its load balancer is gone.
    kube-proxy, along with its rules: kube-proxy changes only its own node, and never calls the cloud.
  explanation: Its service controller calls the cloud's API. A finalizer keeps the Service until that has succeeded.
  source: tasks/access-application-cluster/create-external-load-balancer/#garbage-collecting-load-balancers
  competency: Networking
  lesson: tour/09-cloud
  cloud: true
  setup: |
    web 1
    kubectl expose deployment web --name=public --port=80 --type=LoadBalancer
    eventually prints . field service/public '.status.loadBalancer.ingress[0].ip'
  run: kubectl delete service public
  wait: 60
  look: kubectl events --for service/public | tail -2
  proof: |
    shown DeletedLoadBalancer && absent service/public
    equals service-controller events '.items[*].source.component' --field-selector reason=DeletedLoadBalancer
