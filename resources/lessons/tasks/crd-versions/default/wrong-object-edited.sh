kubectl patch cache sessions --type=merge -p '{"spec": {"policy": "lru"}}'
