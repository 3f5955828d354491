kubectl patch pvc notes -p 'spec: {dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before}}' 2>&1 |
  tee ~/result.txt
