. /opt/orrery/lesson.sh
again='Remove it with kubectl delete service api, and expose the Deployment again'
selects() {
  kubectl get service api ||
    found 'There is no Service api yet. kubectl expose needs --port, and --cluster-ip must not name an address that is taken.' || return
  saying "The Service has the selector \\(.spec.selector | words). $again" equals api service/api .spec.selector.app &&
    backs api api
}
answers() {
  saying "The Service has the port \\(.spec.ports[0].port). $again" equals 80 service/api '.spec.ports[0].port' &&
    responds api 80
}
check 'The endpoints of the Service api are the pods of api' selects
check 'It answers on port 80' answers
