goal: Make etcd's endpoint report whether it is healthy.
command: etcdctl endpoint
level: 1
topics: [cka/ha, cka/debug-components]
view: etcd
output:
  has:
    etcd's report that it is healthy: lines 'healthy|true|ok'
  asks:
    etcd's own endpoint: etcdctl|2379|2381
    about its health: health|readyz|livez
answer: etcdctl endpoint health
note: It is healthy if a majority of the members answers. `endpoint status` shows the leader and the database's size.
alternative: curl -s http://127.0.0.1:2381/health
nearMiss: etcdctl member list
