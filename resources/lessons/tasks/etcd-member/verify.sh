. /opt/orrery/lesson.sh
members=$(etcdctl member list 2>/dev/null)
voters=$(grep -c ', started, .*false$' <<< "$members")
check 'The member list includes 192.168.64.12' saying 'The members are at: \([scan("([0-9.]+):2380")[0]] | words)' \
  prints '192.168.64.12:2380' echo "$members"
check 'Three members have started and vote' saying "Members that have started and vote: $voters" test "$voters" = 3
check 'Every member is healthy' saying 'At least one member does not answer, or reports that it is unhealthy' \
  etcdctl endpoint health --cluster
guard "The member's data outlasts its pod" saying 'A static pod on controlplane-3 has an emptyDir, which is deleted with the pod' \
  not prints '^[^#]*emptyDir' timeout 5 ssh controlplane-3 'cat /etc/kubernetes/manifests/*'
