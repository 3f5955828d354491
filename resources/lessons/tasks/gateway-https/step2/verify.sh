. /opt/orrery/lesson.sh
address=$(field gateway/edge '.status.addresses[0].value')
https() { curl -sSk -m 1 --resolve "wiki.example:443:$address" https://wiki.example/login "$@"; }
has_header() { https -i | tr -d '\r' | grep -ixq 'strict-transport-security: max-age=3600'; }
check 'HTTP redirects to HTTPS with 301' yields_match 'An HTTP request for /login' \
  '^301 https://wiki.example(:443)?/login$' '301 to https://wiki.example/login' \
  curl -sS -m 1 -H 'Host: wiki.example' "http://$address/login" -o /dev/null -w '%{http_code} %{redirect_url}'
check 'HTTPS responses have the header' saying 'The response lacks Strict-Transport-Security: max-age=3600' has_header
guard 'The wiki answers over HTTPS' yields 'An HTTPS request' wiki-page https
