. /opt/orrery/lesson.sh
applied=$(kubectl get deployment web --show-managed-fields -o json | jq -c '[.metadata.managedFields[] | select(.operation == "Apply")]')
released() {
  conforms deployment/web 'want(main.image; "nginx:1.27")' &&
    { [[ $applied == *'"f:image"'* ]] || found 'The image was not set by a server-side apply'; }
}
check 'Server-side apply has set nginx:1.27' released
check 'web.yaml leaves replicas out' saying 'web.yaml still sets replicas' not grep -q '^ *replicas:' web.yaml
check 'web has 3 ready, up-to-date replicas' rolled_out deployment/web 3
