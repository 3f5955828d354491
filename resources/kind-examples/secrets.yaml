# Holds a password, which pods read as a variable or as a file.
apiVersion: v1
kind: Secret
metadata:
  name: example-secret
type: Opaque
stringData: # Plain text. The API server stores it under data, in base64.
  username: demo
  password: change-me
