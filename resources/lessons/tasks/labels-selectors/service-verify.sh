. /opt/orrery/lesson.sh
endpoints() {
  kubectl get endpointslices -l kubernetes.io/service-name=shop -o json |
    jq -r '.items[].endpoints[]?.targetRef.name' | sort
}
production=$(field pods '.items[*].metadata.name' -l app=shop,env=prod | tr ' ' '\n' | sort)
check 'The Service selects by app and env alone' equals '{"app":"shop","env":"prod"}' service/shop .spec.selector
check 'Its endpoints are the production pods of shop' test "$(endpoints)" = "${production:-none}"
check 'It responds on port 80' prints nginx responds shop 80
