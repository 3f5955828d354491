kubectl -n shop patch deployment recommender --type=merge -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
