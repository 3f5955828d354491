. /opt/orrery/site.sh
archived() {
  local id files
  id=$(image_id 1.1) || return
  [ -f /root/site-1.1.tar ] || found 'There is no file /root/site-1.1.tar yet' || return
  files=$(tar -tf /root/site-1.1.tar)
  [[ $files == *manifest.json* || $files == *index.json* ]] ||
    found '/root/site-1.1.tar is not an image archive. Write it with docker save' || return
  [[ $files == *"${id#sha256:}"* ]] || found '/root/site-1.1.tar holds another image. Save localhost:5000/site:1.1'
}
check '/root/site-1.1.tar is an archive of the new image' archived
