. /opt/orrery/assemble.sh
check 'kubectl logs works' saying 'The API server gets no log from the kubelet' kubectl logs pinned --request-timeout=3s
guard 'That user has no other rights' only_rights '(get|list|watch|proxy) nodes|[^ ]+ nodes/[a-z]+' api-server default
guard 'Other users cannot call the kubelet' saying 'Every user may' \
  not kubectl auth can-i get nodes --subresource=proxy --as=visitor
