. /opt/orrery/guaranteed.sh
replaced() {
  rolled_out deployment/ledger 1 && saying 'Pod `\(.metadata.name)` has the QoS class \(.status.qosClass)' \
    equals Guaranteed "pod/$(pods_of ledger | head -1)" .status.qosClass
}
check 'Each container has limits, and equal requests' guaranteed deployment/ledger pod
check 'The pod of ledger is Guaranteed' replaced
guard 'Its limits are kept' conforms deployment/ledger 'main.resources | amount(.limits.cpu; "100m"), amount(.limits.memory; "64Mi")'
