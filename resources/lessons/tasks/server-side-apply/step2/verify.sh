. /opt/orrery/lesson.sh
applied=$(kubectl get deployment web --show-managed-fields -o json | jq -c '[.metadata.managedFields[] | select(.operation == "Apply")]')
owns_image() { [[ $applied == *'"f:image"'* ]] || found 'The image was not set by a server-side apply'; }
check 'web has the image nginx:1.27' conforms deployment/web 'want(main.image; "nginx:1.27")'
check 'Your apply owns the image' owns_image
check 'web has 3 ready, up-to-date replicas' rolled_out deployment/web 3
