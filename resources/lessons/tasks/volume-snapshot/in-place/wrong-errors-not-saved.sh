kubectl patch pvc notes -p 'spec: {dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: before}}' | tee result.txt
