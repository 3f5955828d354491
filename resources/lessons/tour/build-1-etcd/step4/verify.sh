. /opt/orrery/assemble.sh
saved() {
  [ -s /root/first.txt ] || found 'The file /root/first.txt is missing or empty' || return
  not grep -q overwritten /root/first.txt || found 'The file has the newest value of the key' || return
  grep -qx nginx:1.27 /root/first.txt || found 'The file has no value that /web/image ever had'
}
check 'first.txt holds the first value' saved
