. /opt/orrery/lesson.sh
bound() {
  equals node01 pod/nginx .spec.nodeName && return
  saying 'The pod asks for disktype=ssd, and the disktype of node01 is \(.metadata.labels.disktype // "not set")' \
    equals ssd node/node01 .metadata.labels.disktype && equals node01 pod/nginx .spec.nodeName
}
check 'Pod nginx is bound to node01' bound
