. /opt/orrery/lesson.sh
show_expected
ns='-n {{param.ns}}'
green_runs() {
  rolled_out deployment/tickets-green 2 $ns && conforms deployment/tickets-green '
    (.spec.template.metadata.labels | want("pod label app"; .app; "tickets"), want("pod label slot"; .slot; "green")),
    want(main.image; "nginx:{{param.tag}}"), want(main.env; [{name: "CURRENCY", value: "EUR"}])' $ns
}
# in_order SERVICE DEPLOYMENT: both were written, and the Service before any write of the Deployment.
in_order() {
  local service=" services {{param.ns}}/$1( |\$)" deployment=" deployments[^ ]* {{param.ns}}/$2( |\$)"
  saying "The Deployment $2 has not been created or changed; expected that after the Service $1" happened "$deployment" &&
    saying "The Deployment $2 was written before the Service $1; expected the Service first" \
      prints "$service" grep -Em1 "$service|$deployment" /opt/orrery/history
}
stays_blue() { serves nginx tickets 80 tickets-blue $ns && in_order tickets tickets-green; }
check 'tickets-green has 2 ready pods of the new version' green_runs
check 'tickets was narrowed to blue before the green pods came' stays_blue
check 'tickets-preview leads only to the green pods' serves nginx tickets-preview 80 tickets-green $ns
check 'seats answers from the green version alone' serves green seats 80 seats-green $ns
{{#hard}}
blue_is_stopped() { equals 0 deployment/seats-blue .spec.replicas $ns && in_order seats seats-blue; }
check 'The preview has node port {{param.nodePort}}' \
  equals {{param.nodePort}} service/tickets-preview '.spec.ports[?(@.port==80)].nodePort' $ns
check 'seats-blue was scaled to 0 after the switch' blue_is_stopped
{{/hard}}
