etcdctl member add controlplane-3 --learner --peer-urls=https://192.168.64.12:2380
