# What `cmctl renew` does. The Secret stays usable meanwhile.
kubectl -n shop patch certificate shop --subresource=status --type=json \
  -p '[{"op": "add", "path": "/status/conditions/-", "value": {"type": "Issuing", "status": "True",
    "reason": "ManuallyTriggered"}}]'
