# The Service responds, but the relabelled pods no longer belong to the Deployment.
kubectl -n shop label pods --all app=store-front --overwrite
