kubectl exec deploy/notes -- sh -c 'echo a year of work > /data/notes'
