# Revision 2 is broken too, so name the revision.
kubectl -n shop rollout undo deployment/storefront --to-revision=1
# Without this, the rollback waits 45 seconds for each pod that it replaces.
kubectl -n shop patch deployment storefront -p '{"spec": {"minReadySeconds": 0}}'
kubectl -n shop rollout status deployment/storefront
kubectl -n shop patch deployment storefront -p '{"spec": {"minReadySeconds": 45}}'
