. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
reaches() {
  saying 'No EndpointSlice belongs to the Service' satisfies endpointslices '.items != []' -l kubernetes.io/service-name=legacy &&
    saying 'It has an EndpointSlice, but its address and port do not answer' prints nginx responds legacy 80 &&
    saying 'It leads to \([.items[].endpoints[]?.addresses[0]] | words), and not only to blue' satisfies endpointslices \
      "all(.items[].endpoints[]? | select(.conditions.ready != false); .addresses[0] == \"$(field pod/blue .status.podIP)\")" \
      -l kubernetes.io/service-name=legacy
}
check 'Service legacy leads to blue' reaches
guard 'Service legacy has no selector' saying 'It selects \(.spec.selector | words)' satisfies service/legacy '.spec.selector | length == 0'
