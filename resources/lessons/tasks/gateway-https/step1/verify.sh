. /opt/orrery/lesson.sh
address=$(field gateway/edge '.status.addresses[0].value')
check 'The listener wiki is for wiki.example' conforms gateway/edge \
  'must(any(.spec.listeners[]; .name == "wiki" and .hostname == "wiki.example"); "has no listener wiki with that hostname")'
check 'The wiki answers over HTTPS, with its certificate' yields 'An HTTPS request' wiki-page \
  curl -sS -m 1 --cacert /opt/orrery/wiki.crt --resolve "wiki.example:443:$address" https://wiki.example
guard 'The listener http is kept' conforms gateway/edge 'must(any(.spec.listeners[]; .name == "http"); "has no listener http")'
