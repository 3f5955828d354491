# The user "orrery" with the password "orrery-password".
apiVersion: v1
kind: Secret
metadata: { name: htpasswd, namespace: private-registry }
stringData:
  htpasswd: |
    orrery:$2b$05$a.NfDLxvfuOHp9ZowI3TIuek4seh54iTMuXE1.kllgU92jsPMLhnC
