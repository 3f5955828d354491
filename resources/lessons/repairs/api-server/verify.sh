. /opt/orrery/lesson.sh
api_ready() { kubectl get --raw /readyz --request-timeout=2s >/dev/null 2>&1; }
check 'The API server is ready' saying 'The API server does not answer, or says that it is not ready' api_ready
check 'Deployment storefront has 2 ready, up-to-date replicas' rolled_out deployment/storefront 2 -n shop
if api_ready; then
  guard 'It is the original Deployment' unchanged deployment/storefront .metadata.uid -n shop
  guard 'Users without a role cannot read Secrets' saying 'A user without any role is allowed to list Secrets' \
    prints ^no kubectl auth can-i list secrets --as=visitor
fi
