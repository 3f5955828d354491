. /opt/orrery/lesson.sh
guaranteed() { rolled_out deployment/ledger 1 && equals Guaranteed "pod/$(pods_of ledger | head -1)" .status.qosClass; }
check 'The pod of ledger is Guaranteed' guaranteed
guard 'Its limits are kept' conforms deployment/ledger 'main.resources | amount(.limits.cpu; "100m"), amount(.limits.memory; "64Mi")'
