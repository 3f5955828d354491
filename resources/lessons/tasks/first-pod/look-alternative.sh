echo here > /tmp/note
kubectl cp /tmp/note web:/tmp/visited
