# The kubelet picks the credentials whose server matches the image's registry.
kubectl -n billing create secret docker-registry registry-login \
  --docker-server=localhost:5001 --docker-username=orrery --docker-password=orrery-password
