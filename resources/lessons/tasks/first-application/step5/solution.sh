# Your pods have other names, so this describes them all, with their events.
kubectl describe pods --show-events > why.txt
