. /opt/orrery/edge.sh
file=$(newest crt)
exists() { [ -s "/root/${file:-shop.crt}" ] || found 'There is no certificate shop.crt in /root yet'; }
signed() {
  local names
  exists || return
  openssl verify -CAfile /opt/orrery/ca.crt "/root/$file" ||
    found "$file was not signed by Shop CA. Sign the request with -CA ca/ca.crt and -CAkey ca/ca.key" || return
  names=$(names_in "$(openssl x509 -noout -text -in "/root/$file")")
  [ -n "$names" ] || found "$file has no subject alternative name. The request needs -addext, and the signing needs -copy_extensions copy" || return
  [[ " $names " == *' shop.example '* ]] || found "$file is for $names, not for shop.example. Make the request again"
}
expires() { exists && short_lived "$file" "$(< "/root/$file")"; }
check 'The CA has signed a certificate for shop.example' signed
check 'It has its own key, and at most 90 days' expires
