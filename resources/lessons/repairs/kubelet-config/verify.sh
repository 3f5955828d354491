. /opt/orrery/lesson.sh
check 'The node is Ready' ready node/node01
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
check 'Service storefront responds on port 80' serves nginx storefront 80 storefront -n shop
check 'The kubelet rejects anonymous requests' prints Unauthorized curl -sk -m 5 https://node01:10250/pods
check 'kubectl logs works' prints . kubectl -n shop logs deployment/storefront --tail=1 --pod-running-timeout=1s
