. /opt/orrery/replace-pod.sh
replace_pod
check 'The Service sends requests only to pods that listen' only_listening_pods_are_ready
guard 'web has at least 3 replicas' enough_replicas
