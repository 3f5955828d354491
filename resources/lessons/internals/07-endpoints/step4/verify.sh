. /opt/orrery/lesson.sh
. /opt/orrery/internals.sh
reaches() {
  saying 'No EndpointSlice belongs to the Service' satisfies endpointslices '.items != []' -l kubernetes.io/service-name=legacy &&
    saying 'It has an EndpointSlice, but its address and port do not answer' prints nginx responds legacy 80
}
check 'Service legacy responds' reaches
guard 'It has no selector' saying 'It selects \(.spec.selector | words)' satisfies service/legacy '.spec.selector | length == 0'
