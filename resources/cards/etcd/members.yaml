goal: List the members of the etcd cluster, with their peer URLs.
command: etcdctl member list
level: 1
topics: [cka/ha]
view: etcd
output:
  has:
    the members' names or IDs: etcdctl member list | awk -F ', ' '{ print $1 "|" $3 }'
    the members' peer URLs: etcdctl member list -w json | jq -r '.members[].peerURLs[]'
answer: etcdctl member list -w table
note: Members talk to each other on port 2380, and serve clients on port 2379.
alternative: etcdctl member list --write-out=json
nearMiss: etcdctl endpoint status
