# In nano, set replicas to 3, and add the line "minReadySeconds: 5" below it, in the same column.
# Here sed takes the place of nano, and makes the same changes.
KUBE_EDITOR="sed -i 's/^  replicas: 1/  replicas: 3\n  minReadySeconds: 5/;/^status:/q'" kubectl edit deployment web
