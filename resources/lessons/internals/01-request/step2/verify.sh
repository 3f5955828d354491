. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'You sent the pod first' equals 200m pod/first '.spec.containers[0].resources.requests.cpu'
guard 'The pod is sent without a request' saying 'It has one of its own' \
  satisfies pods 'all(.items[]; .spec.containers[0].resources.requests.cpu == "200m")' --field-selector=metadata.name=first
