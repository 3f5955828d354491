. /opt/orrery/lesson.sh
production() {
  local endpoints
  field service/shop .metadata.name || return
  endpoints=$(endpoints_of shop | xargs)
  [ -n "$endpoints" ] && [ "$endpoints" = "$(field pods '.items[*].metadata.name' -l app=shop,env=prod)" ] ||
    found "Its endpoints are: ${endpoints:-none}."
}
answers() {
  saying 'Service `shop` has the port \([.spec.ports[].port] | words), and not 80. Run `kubectl delete service shop`, and create it again with `--port=80`' \
    satisfies service/shop 'any(.spec.ports[]; .port == 80)' && prints nginx responds shop 80
}
check 'The Service selects by app and env alone' \
  saying 'Its selector is \(.spec.selector | words). kubectl set selector changes it' \
  equals '{"app":"shop","env":"prod"}' service/shop .spec.selector
check 'Its endpoints are the production pods of shop' production
check 'It responds on port 80' answers
