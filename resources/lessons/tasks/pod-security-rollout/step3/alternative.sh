kubectl -n reports delete deployment exporter
kubectl -n reports create deployment exporter --image=nginx
