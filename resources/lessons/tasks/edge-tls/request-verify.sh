. /opt/orrery/edge.sh
requested() {
  local file text names
  file=$(newest csr)
  [ -n "$file" ] || found 'There is no file shop.csr in /root yet' || return
  text=$(openssl req -noout -text -in "/root/$file") || found "$file is not a certificate request. Make it again, without -x509" || return
  # The authority may also add the names when it signs.
  names=$(names_in "$text")
  [[ -z $names || " $names " == *' shop.example '* ]] || found "$file asks for the name $names. Run the command again, with shop.example for each HOST" || return
  [ -n "$(newest key)" ] || found 'There is no file shop.key in /root. Run the command again, with -keyout shop.key'
}
check 'There is a key, and a request for shop.example' requested
