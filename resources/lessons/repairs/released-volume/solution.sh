# Without the reference to the deleted claim, the volume is Available, and the new claim binds to it.
kubectl patch pv shop-data -p '{"spec": {"claimRef": null}}'
