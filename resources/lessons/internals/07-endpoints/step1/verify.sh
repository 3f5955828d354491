. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
check 'The EndpointSlice is up to date' saying 'It lists \([.items[].endpoints[]?.targetRef.name] | words)' \
  satisfies endpointslices '[.items[].endpoints[]?] | length == 2' -l kubernetes.io/service-name=web
