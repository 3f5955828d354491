# A quota caps the namespace's total.
kubectl -n sandbox create quota budget --hard=requests.memory=512Mi
