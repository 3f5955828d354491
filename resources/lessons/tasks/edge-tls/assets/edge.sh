. /opt/orrery/lesson.sh
edge=$(field service/ingress-nginx-controller .spec.clusterIP -n ingress-nginx)

# newest EXTENSION: the learner may choose the files' names.
newest() { (cd /root && ls -t -- *."$1" 2>/dev/null | head -1); }

# names_in TEXT: prints the subject alternative names in the text of a request or a certificate.
names_in() { grep -Eo 'DNS:[^, ]+' <<< "$1" | cut -d: -f2 | xargs; }

# short_lived SUBJECT PEM: it has at most 90 days to run, and not the authority's key.
short_lived() {
  ! openssl x509 -noout -checkend $((90 * 86400 + 60)) <<< "$2" ||
    found "$1 is valid until $(openssl x509 -noout -enddate <<< "$2" | cut -d= -f2). Sign it again, with -days 90" || return
  [ "$(openssl x509 -noout -pubkey <<< "$2")" != "$(openssl x509 -noout -pubkey -in /opt/orrery/ca.crt)" ] ||
    found "$1 has the authority's own key. The shop needs a key of its own"
}

served=$(served_certificate "$edge:443" shop.example)
trusted() {
  local secret
  if [[ $(curl -s -m 2 --resolve "shop.example:443:$edge" --cacert /opt/orrery/ca.crt https://shop.example/) == *'your card number'* ]]; then
    # curl falls back to the common name.
    prints DNS: openssl x509 -noout -text <<< "$served" ||
      found 'The served certificate has no subject alternative name. curl accepts that, but browsers do not'
    return
  fi
  secret=$(field ingresses '.items[0].spec.tls[0].secretName')
  [ -n "$secret" ] || found 'No Ingress names a TLS Secret' || return
  field "secret/$secret" .type || found "The Ingress names the Secret $secret, which does not exist in default now" || return
  [ "$(field "secret/$secret" '.data.tls\.crt')" = "$(base64 -w0 "/root/$(newest crt)")" ] ||
    found "Secret $secret, which the Ingress names, does not hold your $(newest crt) yet" || return
  found "The controller presents a certificate from $(openssl x509 -noout -issuer <<< "$served" | sed 's/.*CN *= *//'), which customers cannot verify"
}
limited() {
  trusted || found 'Your certificate is not served yet' || return
  short_lived 'The served certificate' "$served"
}
