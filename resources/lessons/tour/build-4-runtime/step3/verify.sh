. /opt/orrery/assemble.sh
network_ready() { ssh node01 crictl info | jq -e '.status.conditions[] | select(.type == "NetworkReady") | .status'; }
check 'The network of the runtime is ready' saying 'On node01, crictl info does not report NetworkReady' network_ready
